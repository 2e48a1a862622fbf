name: HDFS' journal nodes
rank: 20
leadership: shared
all-vote: true
recognise:
- image: [hadoop, hdfs, hadoop-journalnode, hdfs-journalnode]
  text: \bhdfs\b[^|&;\n]*\sjournalnode\b|^StatefulSet \S*journalnode\S* of
source: general knowledge

name: HDFS' journal nodes
rank: 20
leadership: shared
recognise:
- images: [hadoop, hdfs, hadoop-journalnode, hdfs-journalnode]
  text: \bhdfs\b[^|&;\n]*\sjournalnode\b|^StatefulSet \S*journalnode\S* of
failover:
  all-vote: true
source: general knowledge

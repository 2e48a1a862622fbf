software: Solr
servers: [solr]
phrases:
- kind: not-set-up
  pattern: 'A chroot was specified in zkHost but the znode doesn''t exist'
  meaning: 'the path in ZooKeeper under which Solr keeps its state does not exist: it was never created, or ZooKeeper has lost its data'
  advice: 'If Solr is new, create the path once (solr zk mkroot /solr -z HOST:2181). If it had data, see why ZooKeeper is empty: its members need volumes'
  risk: 'with a new path Solr does not know its old collections, though their files are there'
  examples: "org.apache.solr.common.cloud.ZooKeeperException: A chroot was specified in ZkHost but the znode doesn't exist. zk-0:2181/solr"
- kind: missing-data
  pattern: 'Can''t find resource ''{name}'' in classpath or|Could not load conf for core {name}'
  meaning: 'the configuration of a collection is not in ZooKeeper, or lacks a file'
  advice: 'Upload it (solr zk upconfig -n NAME -d FOLDER -z HOST:2181), and reload the collection'
  examples: "org.apache.solr.common.SolrException: Could not load conf for core books: Can't find resource 'solrconfig.xml' in classpath or '/configs/books'"
- kind: locked
  pattern: 'Index dir ''{file}'' of core ''[^'']+'' is already locked|LockObtainFailedException: (?:Lock held|Index dir)'
  meaning: 'another Solr uses this index, or one that was killed has left its lock'
  advice: 'See that only one pod uses the volume. If no other runs, let Solr end in time (terminationGracePeriodSeconds), and remove write.lock of that index while it is stopped'
  risk: 'two writers damage the index'
  examples: "Index dir '/var/solr/data/books/data/index/' of core 'books' is already locked. The most likely cause is another Solr server (or another solr core in this server) also configured to use this directory"
- kind: no-leader
  pattern: 'No registered leader was found after waiting'
  meaning: 'a shard of a collection has no leader: the nodes with its copies are down, or still recover'
  advice: 'Bring back the nodes that have copies of this shard: /admin/collections?action=CLUSTERSTATUS names them'
  steps:
    restart-server: 'If all are there, restart them one after the other'
  risk: 'force a leader (FORCELEADER) only if the newest copy is lost for good'
  examples: 'No registered leader was found after waiting for 4000ms , collection: books slice: shard1'

software: Pulsar
servers: [pulsar, bookkeeper]
phrases:
- kind: not-set-up
  pattern: "BookKeeper metadata doesn't exist in zookeeper|Failed to get cluster instance id"
  meaning: 'the cluster of bookies was never initialised in ZooKeeper, or ZooKeeper has lost its data'
  advice: 'Look whether the Jobs that do so have finished (their names end in bookie-init and pulsar-init). On a new installation let them run again. If there were messages before, find out first what became of the data of ZooKeeper'
  risk: 'do not format the metadata (metaformat) of a cluster with messages: they cannot be read any more'
  examples: ["BookKeeper metadata doesn't exist in zookeeper. Has the cluster been initialized? Try running bin/bookkeeper shell metaformat", 'BookieException$MetadataStoreException: Failed to get cluster instance id']
- kind: no-leader
  pattern: 'BKNotEnoughBookiesException|Not enough non-faulty bookies available'
  meaning: 'fewer bookies can be written to than each ledger needs'
  advice: 'Bring back the bookies that are down or full. For a small installation lower managedLedgerDefaultEnsembleSize, WriteQuorum and AckQuorum of the brokers to the number of bookies'
  examples: 'org.apache.bookkeeper.client.BKException$BKNotEnoughBookiesException: Not enough non-faulty bookies available'
- kind: disk-full
  pattern: 'All ledger directories are non writable|NoWritableLedgerDirException'
  meaning: 'the disks of a bookie are nearly full, so it takes no writes'
  advice: 'Enlarge its claims, and see whether topics are still read: messages that a subscription has not acknowledged are kept'
  examples: 'org.apache.bookkeeper.bookie.LedgerDirsManager$NoWritableLedgerDirException: All ledger directories are non writable'
- kind: missing-data
  pattern: '(?:Policies not found for|Namespace not found:?) {name}'
  meaning: 'a namespace of Pulsar does not exist ({name})'
  advice: 'Create it (pulsar-admin namespaces create), or correct the name of the topic'
  examples: 'Policies not found for public/orders namespace'
- kind: no-leader
  pattern: 'Failed to create zookeeper client to {host}:{port}'
  meaning: 'it does not reach ZooKeeper, or that has no leader'
  advice: 'Look at the pods of ZooKeeper first: all others of Pulsar wait for them'
  examples: 'MetadataException: Failed to create zookeeper client to pulsar-zookeeper:2181'
- kind: full
  pattern: 'ProducerBlockedQuotaExceeded|Cannot create producer on topic with backlog quota exceeded'
  meaning: 'a subscription has too many messages that it has not acknowledged, so the topic takes no more'
  advice: 'See which subscription it is (pulsar-admin topics stats), and whether its consumers still run. One that nobody uses any more can be removed (topics unsubscribe)'
  risk: 'clear-backlog and unsubscribe drop what that subscription has not read'
  examples: 'PulsarClientException$ProducerBlockedQuotaExceededException: Cannot create producer on topic with backlog quota exceeded'
- kind: locked
  pattern: 'ConsumerBusyException|Exclusive consumer is already connected'
  meaning: 'another consumer has this subscription for itself alone'
  advice: 'Let the consumers subscribe with the type Shared, Key_Shared or Failover if there are several, or with a name of their own'
  examples: 'org.apache.pulsar.client.api.PulsarClientException$ConsumerBusyException: Exclusive consumer is already connected'
- kind: harmless
  pattern: 'Namespace bundle for topic \S+ not served by this instance'
  meaning: 'the topic has moved to another broker, and the client looks for it anew'
  examples: 'Namespace bundle for topic (persistent://public/default/orders) not served by this instance. Please redo the lookup.'

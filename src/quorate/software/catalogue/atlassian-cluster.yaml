name: a cluster of Jira, Confluence or Bitbucket
leadership: shared
recognise:
- image: [jira-software, jira-servicemanagement, confluence, bitbucket]
  text: ^(?:CLUSTERED|HAZELCAST_NETWORK_KUBERNETES)=true|^ATL_CLUSTER_TYPE=\w
rank: 60
needed: one
votes: one
grows: true
starts-in-order: true
only-in-volumes: true
any-name: true
source: general knowledge; every node serves from one database and one shared home. The settings are those of Atlassian's charts

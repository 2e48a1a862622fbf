name: Bitbucket Mesh
leadership: shared
recognise:
- image: bitbucket-mesh
copies: replication-factor
settings:
  replication-factor:
    read: ""
    default: "3"
any-name: true
source: general knowledge; a node is registered by a URL, not by the name of its pod. Atlassian's chart calls it replicated, with a quorum of 3 nodes

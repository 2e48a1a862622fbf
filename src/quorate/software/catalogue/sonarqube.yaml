name: SonarQube
leadership: separate
recognise:
- images: [sonarqube]
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge; its data is in its database, and it builds the search index again

name: GitLab's Gitaly
leadership: separate
recognise:
- images: [gitaly]
replication:
  needed: one
source: general knowledge

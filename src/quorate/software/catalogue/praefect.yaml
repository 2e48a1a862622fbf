name: Praefect, GitLab's router for Gitaly
rank: 45
leadership: separate
recognise:
- images: [praefect]
- images: [gitaly]
  text: ^StatefulSet \S*praefect
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge

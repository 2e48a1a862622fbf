name: a user interface
rank: 75
leadership: separate
recognise:
- images: [ui, gui, webui, console, dashboard, dashboards, adminer, pgadmin, phpmyadmin, redis-commander, object-browser, mongo-express, redisinsight, akhq, kafdrop, kowl, cmak, kafka-manager, hue, kibana, flower]
replication:
  needed: one
storage:
  holds-data: false
clients:
  without-it: its pages are unavailable
source: general knowledge

name: a web server or gateway
rank: 70
leadership: separate
recognise:
- images: [proxy, gateway, router, nginx, httpd, caddy, traefik, haproxy, envoy, varnish, kong, apisix, pgpool, pgbouncer, proxysql, tidb, mysql-router, maxscale, coredns]
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge

name: NATS without JetStream
rank: 60
leadership: separate
recognise:
- images: [nats]
replication:
  needed: one
members:
  start-takes: 0.5
storage:
  holds-data: false
status:
  # The monitoring port needs no login. Without that port, the greeting on the client port shows that the server runs.
  queries:
    varz:
    - port: &port ${ports.?monitor.or(ports.?monitoring).or(flags.?http_port).orValue(8222)}
      path: /varz
    - {port: *port, path: /varz, tls: true}
    - &greeting {port: "${ports.?nats.or(ports.?client).or(flags.?port).orValue(4222)}", send: "\r\n", until: '\n'}
    routez: [{port: *port, path: /routez}, {port: *port, path: /routez, tls: true}, *greeting]
  state:
    variables:
      server: "${varz.text.startsWith('INFO ') ? {} : varz.json[0]}"
    role: server
    writable: true
    joined: true
    id: ${server.?server_id}
    version: >-
      ${varz.text.find('"version": ?"[^"]+').find('[^"]+$')}
    members:
    - if: ${server.?cluster.cluster_port.hasValue() && size(routez.json) > 0}
      names: ["${server.server_id}"]
    - for-each: {route: "${routez.json[?0].routes}"}
      names: ["${route.ip}", "${route.remote_id}"]
      healthy: true # a route is closed when its pings get no answer
    unknown: "${has(server.server_id) ? '' : 'it has no monitoring port (http_port), so its routes are unknown'}"
  tried: [NATS 2.9.10, NATS 2.15.1]
source: general knowledge

software: gRPC
phrases:
- kind: unresolved
  pattern: '(?:name|last) resolver error: produced zero addresses'
  examples: 'rpc error: code = Unavailable desc = name resolver error: produced zero addresses'
- kind: unresolved
  pattern: '(?:DNS|Name) resolution failed for (?:service: |target )?(?:dns:/*)?{host}(?::{port})?'
  examples: ['DNS resolution failed for catalog:3550: C-ares status is not ARES_SUCCESS qtype=A name=catalog is_balancer=0: Domain name not found', 'Error: 14 UNAVAILABLE: Name resolution failed for target dns:fx:7000']
- kind: refused
  pattern: 'failed to connect to all addresses(?:; last error: \S* ?ipv[46]:{host}:{port})?'
  examples: ['failed to connect to all addresses; last error: UNKNOWN: ipv4:10.96.3.9:3550: Failed to connect to remote host: Connection refused', '14 UNAVAILABLE: failed to connect to all addresses']
- kind: too-large
  pattern: 'received message larger than max \(\d+ vs\.? (?P<value>\d+)\)|message (?:exceeds maximum size|larger than max:?) (?P<value_2>\d+)[:;,]'
  meaning: 'a message is larger than its receiver takes over gRPC ({value})'
  advice: 'Let whoever receives it take more: for an answer the client (MaxCallRecvMsgSize, maxInboundMessageSize, grpc.max_receive_message_length), for a request the server. If the messages keep growing, send them in pages or as a stream'
  examples: ['rpc error: code = ResourceExhausted desc = grpc: received message larger than max (5212261 vs. 4194304)', 'io.grpc.StatusRuntimeException: RESOURCE_EXHAUSTED: gRPC message exceeds maximum size 4194304: 5212261']
- kind: tls-mismatch
  pattern: 'unexpected HTTP status code received from server: (?P<status>50[234]|404).{0,120}content-type "text/html'
  meaning: 'not the gRPC server answers, but a proxy before it, with a page for people ({status})'
  advice: 'Let the ingress controller speak gRPC with the pod: nginx.ingress.kubernetes.io/backend-protocol: "GRPC", with TLS for the host, as HTTP/2 needs it there. An ALB needs alb.ingress.kubernetes.io/backend-protocol-version: GRPC'
  command: 'kubectl get ingress -A -o yaml | grep backend-protocol'
  examples: 'rpc error: code = Unavailable desc = unexpected HTTP status code received from server: 502 (Bad Gateway); transport: received unexpected content-type "text/html"'

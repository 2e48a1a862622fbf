software: a proxy
phrases:
- kind: unresolved
  pattern: 'host not found in upstream "{host}(?::{port})?"|could not resolve address ''{host}'
  examples: '[emerg] 1#1: host not found in upstream "orders" in /etc/nginx/conf.d/default.conf:12'
- kind: unresolved
  pattern: "could not resolve address '{host}'"
  examples: "[ALERT] (1) : parsing [/usr/local/etc/haproxy/haproxy.cfg:21] : 'server orders' : could not resolve address 'orders'."
- kind: unresolved
  pattern: '{host} could not be resolved \(\d+: '
  examples: ['[error] 7#7: *3 orders could not be resolved (3: Host not found), client: 10.244.0.1', '[error] 7#7: *3 orders.shop.svc.cluster.local could not be resolved (110: Operation timed out)']
- kind: refused
  pattern: 'connect\(\) failed \(11[013]: [^)]+\) while connecting to upstream.*upstream: "\w+://{host}:{port}'
  examples: 'connect() failed (111: Connection refused) while connecting to upstream, client: 10.244.0.1, server: , request: "GET / HTTP/1.1", upstream: "http://10.96.8.8:8080/", host: "shop"'
- kind: refused
  pattern: 'upstream timed out|no live upstreams|no healthy upstream|upstream connect error or disconnect/reset before headers|has no server available!'
  examples: ['upstream connect error or disconnect/reset before headers. reset reason: connection failure', "backend 'orders' has no server available!"]
- kind: port-taken
  pattern: "bind\\(\\) to \\S*?:{port} failed \\(98: |cannot bind '\\S*?:{port}': Address already in use"
  examples: '[emerg] 1#1: bind() to 0.0.0.0:80 failed (98: Address already in use)'
- kind: port-taken
  pattern: "cannot bind (?:'\\S*?:{port}'|socket \\(Address already in use\\))"
  examples: ["error initializing listener: cannot bind '0.0.0.0:10000': Address already in use", 'Starting frontend http: cannot bind socket (Address already in use) [0.0.0.0:80]']
- kind: low-port
  pattern: 'bind\(\) to \S*?:{port} failed \(13: Permission denied\)|cannot bind socket \(Permission denied\)'
  examples: '[emerg] 1#1: bind() to 0.0.0.0:80 failed (13: Permission denied)'
- kind: not-permitted
  pattern: '(?:mkdir|open|chown|unlink)\(\) "{file}" failed \((?:13|1): '
  examples: '[emerg] 1#1: mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)'
- kind: not-permitted
  pattern: '(?:mkdir|open)\(\) "(?P<file>/(?:var/cache/nginx|var/run|run|var/log/nginx|var/lib/nginx)/[^"]*)" failed \(13: '
  meaning: 'nginx does not run as root here, and may not write to the folders that its image keeps for root'
  advice: 'Use an image that is made for other users (nginxinc/nginx-unprivileged, which listens on port 8080), or mount an emptyDir over each folder that the log names'
  examples: ['[emerg] 1#1: mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)', 'nginx: [emerg] open() "/run/nginx.pid" failed (13: Permission denied)']
- kind: harmless
  pattern: '\d\d-[\w-]+\.sh: (?:info|warning|error): .*(?:is not a file or does not exist|can not modify|differs from the packaged version)'
  examples: '10-listen-on-ipv6-by-default.sh: info: /etc/nginx/conf.d/default.conf is not a file or does not exist'
- kind: harmless
  pattern: 'the "user" directive makes sense only if the master process runs with super-user privileges'
  examples: 'nginx: [warn] the "user" directive makes sense only if the master process runs with super-user privileges, ignored in /etc/nginx/nginx.conf:3'
- kind: read-only-files
  pattern: '(?:mkdir|open|chown|unlink)\(\) "{file}" failed \(30: Read-only file system\)'
  examples: '[emerg] 1#1: mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'
- kind: missing-file
  pattern: 'cannot load certificate(?: key)? "{file}"|open\(\) "{file}" failed \(2: (?!.*request: )'
  examples: '[emerg] 1#1: cannot load certificate "/etc/nginx/tls/tls.crt": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory)'
- kind: invalid-setting
  pattern: '\[emerg\].*(?:unknown directive "{variable}"|directive is not allowed here|unexpected|invalid number of arguments|duplicate)'
  examples: '[emerg] 1#1: unknown directive "proxy_pas" in /etc/nginx/conf.d/default.conf:12'
- kind: invalid-setting
  pattern: "parsing \\[{file}:\\d+\\]|field not found, node: {variable}"
  examples: "[ALERT] (1) : config : parsing [/usr/local/etc/haproxy/haproxy.cfg:12] : unknown keyword 'balanc' in 'backend' section"
- kind: too-many-connections
  pattern: '\d+ worker_connections are not enough'
  examples: '[alert] 7#7: 1024 worker_connections are not enough'
- kind: missing-file
  pattern: 'directory index of "{file}" is forbidden|rewrite or internal redirection cycle while internally redirecting to "{file}"'
  meaning: 'the pages that nginx should serve are not there'
  advice: 'Check that the image has them in the folder that root names, and that no empty volume is mounted over it'
  examples: ['[error] 29#29: *1 directory index of "/usr/share/nginx/html/" is forbidden, client: 10.244.0.1, server: localhost, request: "GET / HTTP/1.1"', '[error] 29#29: *1 rewrite or internal redirection cycle while internally redirecting to "/index.html", client: 10.244.0.1']
- kind: invalid-setting
  pattern: 'no resolver defined to resolve {host}'
  meaning: 'nginx has a variable in proxy_pass, but is not told which DNS server to ask'
  advice: 'Add a resolver to its configuration: the address of kube-dns, and full names such as web.shop.svc.cluster.local'
  examples: '[error] 7#7: *1 no resolver defined to resolve web.shop.svc.cluster.local, client: 10.244.0.1'
- kind: invalid-setting
  pattern: "unable to load (?:SSL )?certificate from (?:PEM )?file '{file}'|No Private Key found in '{file}'"
  examples: "[ALERT] (1) : config : parsing [/usr/local/etc/haproxy/haproxy.cfg:9] : 'bind *:443' in section 'frontend' : No Private Key found in '/etc/ssl/site.pem'."
- kind: invalid-setting
  pattern: "Didn't find a registered implementation for '?{name}|Proto constraint validation failed|Protobuf message \\(type \\S+ .*\\) has unknown fields"
  meaning: 'the configuration of Envoy is not valid for this version'
  advice: 'Correct the field that the log names; after an update, replace what the release notes list as removed'
  examples: ["error initializing configuration '/etc/envoy/envoy.yaml': Proto constraint validation failed (BootstrapValidationError.Node: ...)", "error initializing configuration '/etc/envoy/envoy.yaml': Protobuf message (type envoy.config.bootstrap.v3.Bootstrap reason INVALID_ARGUMENT: could not find @type) has unknown fields"]
- kind: too-open
  pattern: 'permissions \d+ for {file} are too open, please use 600'
  meaning: 'others may read the file with the certificates of Traefik, so it does not use it'
  advice: 'Give the file mode 600 in an init container, and set fsGroupChangePolicy: OnRootMismatch, or fsGroup opens it again at each start'
  examples: 'unable to get ACME account: permissions 660 for /data/acme.json are too open, please use 600'
- kind: missing-object
  pattern: 'middleware "{name}(?:@\w+)?" does not exist|nonexistent certificate resolver.*\bcertificateResolver="?{name}'
  meaning: 'a route of Traefik names something that is not there, so the route does not work as it should'
  advice: 'Create what the log names, or correct its name: a Middleware of Kubernetes is called NAMESPACE-NAME@kubernetescrd in annotations; a resolver stands in the static configuration'
  examples: ['middleware "shop-auth@kubernetescrd" does not exist', 'ERR Router uses a nonexistent certificate resolver certificateResolver=letsencrypt routerName=shop-web@kubernetes']
- kind: invalid-setting
  pattern: 'cannot bind socket \(Cannot assign requested address\) for \[(?P<value>[^\]]+)\]'
  meaning: 'the proxy is to listen at an address that its pod does not have ({value})'
  advice: 'Let it listen at all addresses (bind :8080): the address of a pod is another one after each start, and that of a Service belongs to no pod'
  examples: '[ALERT] (1) : Binding [haproxy.cfg:9] for frontend web: cannot bind socket (Cannot assign requested address) for [10.1.2.3:8080]'
- kind: missing-file
  pattern: 'unable to stat SSL certificate from file ''{file}'' : No such file'
  examples: "'bind :443' in section 'frontend' : unable to stat SSL certificate from file '/tls/tls.pem' : No such file or directory."
- kind: invalid-setting
  pattern: 'socket\(\) \[::\]:{port} failed \(97: '
  meaning: 'nginx is to listen on IPv6 as well, which the node does not have'
  advice: 'Take the line listen [::]:... out of its configuration. Some images have a variable for it'
  examples: 'nginx: [emerg] socket() [::]:80 failed (97: Address family not supported by protocol)'
- kind: invalid-setting
  pattern: 'host not found in resolver "{host}'
  meaning: 'nginx is to ask a DNS server by a name that this cluster does not have ({host})'
  advice: 'Name the Service of the DNS of this cluster in the chart (Loki: global.dnsService and global.dnsNamespace; RKE2: rke2-coredns-rke2-coredns; OpenShift: dns-default in openshift-dns)'
  command: 'kubectl get services -A | grep -i dns'
  examples: 'nginx: [emerg] host not found in resolver "kube-dns.kube-system.svc.cluster.local." in /etc/nginx/nginx.conf:33'

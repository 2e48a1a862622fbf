software: CoreDNS
servers: [coredns, node-cache]
phrases:
- kind: dns-loop
  pattern: 'plugin/loop: (?:Loop \(|(?:Forwarding loop|Seen "HINFO).*(?:detected|more than twice))'
  examples: ['[FATAL] plugin/loop: Loop (127.0.0.1:55953 -> :1053) detected for zone ".", see https://coredns.io/plugins/loop#troubleshooting.', '[FATAL] plugin/loop: Seen "HINFO IN 1729382.88123." more than twice, loop detected']
- kind: invalid-setting
  pattern: 'plugin/(?:\w+): (?:not an IP address or file|unknown property|Wrong argument)|Unknown directive|/etc/coredns/Corefile:\d+ - Error during parsing'
  examples: ["/etc/coredns/Corefile:12 - Error during parsing: Unknown directive 'forwards'", 'plugin/forward: not an IP address or file: "dns.corp.example"']
- kind: invalid-setting
  pattern: 'Corefile:\d+ - Error during parsing: Unknown directive ''{variable}'''
  examples: "/etc/coredns/Corefile:9 - Error during parsing: Unknown directive 'cahce'"
- kind: harmless
  pattern: 'No files matching import glob pattern'
  examples: '[WARNING] No files matching import glob pattern: /etc/coredns/custom/*.override'
- kind: harmless
  pattern: '\[ERROR 0 \S+ [A-Z]+\] (?:no items found|invalid query name)|\[INFO\] .{0,80}"[A-Z]+ IN \S+ .{0,60}" NXDOMAIN '
  meaning: 'a name without its domain is tried with each domain of the search list (ndots), and only one of them exists'
  examples: ['29/Nov/2026:23:16:11 +0000 [ERROR 0 web.svc.cluster.local. A] invalid query name', '[INFO] 10.244.0.9:40112 - 9021 "A IN example.com.shop.svc.cluster.local. udp 56 false 512" NXDOMAIN qr,aa,rd 149 0.0001s']
- kind: refused
  pattern: 'plugin/errors: \d+ (?P<name>\S+?)\.? (?:A|AAAA|HTTPS|SRV|PTR|NS|TXT|HINFO): (?:read udp \S+->|dial \w+ )(?P<host>[\d.]+|\[[\da-f:]+\]):{port}'
  meaning: 'CoreDNS gets no answer from the name server behind it ({host}), so names outside of the cluster do not resolve'
  advice: 'See whether the nodes reach that server on port 53 (UDP and TCP), and whether it is the right one: CoreDNS takes it from /etc/resolv.conf of its node, or from forward in its Corefile. If only names of the cluster are asked there, their search path is wrong'
  command: 'kubectl get configmap coredns -n kube-system -o yaml'
  examples: ['[ERROR] plugin/errors: 2 example.com. A: read udp 10.244.0.5:45678->10.0.0.2:53: i/o timeout', '[ERROR] plugin/errors: 2 example.com. AAAA: dial udp 203.0.113.8:53: connect: network is unreachable']
- kind: refused
  pattern: 'plugin/ready: Still waiting on: "kubernetes"|starting server with unsynced Kubernetes API'
  over: 'linux/(?:amd64|arm64|arm|s390x|ppc64le)'
  routine: true
  meaning: 'CoreDNS does not reach the API server, so it knows no Service'
  advice: 'See whether kube-proxy and the network plugin run on its node, and whether the node lets pods reach 10.96.0.1 (the Service kubernetes): a firewall such as firewalld often does not'
  command: 'kubectl get pods -n kube-system -o wide'
  examples: '[INFO] plugin/ready: Still waiting on: "kubernetes"'
- kind: harmless
  pattern: 'plugin/health: Local health request to \S+ took more than 1s'
  examples: '[WARNING] plugin/health: Local health request to "http://:8080/health" took more than 1s: 1.5s'
- kind: harmless
  pattern: 'plugin/errors: \d+ [a-z][a-z0-9-]*-[a-f0-9]{6,10}-[a-z0-9]{5}\. (?:A|AAAA): '
  meaning: 'a pod looks up its own name, as Java does. That is a name of no domain, so the question leaves the cluster and stays without an answer'
  examples: '[ERROR] plugin/errors: 2 cart-6b8756994f-zzf49. A: read udp 10.244.0.5:53039->203.0.113.8:53: i/o timeout'
- kind: invalid-setting
  pattern: 'Corefile:\d+ - Syntax error: Unexpected token ''(?P<value>[^'']*)'', expecting'
  meaning: 'a brace is missing in the Corefile, or one too many: it does not go on as it should where the message says ({value})'
  advice: 'Correct the ConfigMap of CoreDNS: each opening brace stands at the end of its line, each closing one alone in its line. The pods that still run go on with the old one'
  risk: 'do not restart the pods that still answer before it is corrected'
  examples: 'Corefile:3 - Syntax error: Unexpected token ''8.8.8.8'', expecting ''}'''
- kind: dns-loop
  pattern: '\] (?:plugin/errors: )?\d+ \S+ [A-Z]+: (?:unreachable backend: )?read udp [\d.]+:\d+->(?P<host>(?:10\.96\.0|10\.43\.0|10\.100\.0|172\.20\.0|10\.152\.183|10\.245\.0)\.10|10\.233\.0\.3):53'
  meaning: 'CoreDNS forwards its questions to the address of its own Service ({host})'
  advice: 'It takes its name servers from /etc/resolv.conf of the node, which names the DNS of the cluster. Name real name servers there, or in forward of its Corefile. Its Deployment needs dnsPolicy: Default'
  command: 'kubectl get deployment coredns -n kube-system -o jsonpath={.spec.template.spec.dnsPolicy}'
  examples: '[ERROR] 2 smtp.example.com. A: unreachable backend: read udp 10.244.2.27:34504->10.96.0.10:53: i/o timeout'

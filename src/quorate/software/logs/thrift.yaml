software: Apache Thrift
phrases:
- kind: refused
  pattern: '<Host: {host} Port: {port}>:? ?(?:Connection (?:refused|timed out)|No route to host|Operation now in progress)'
  examples: ['Thrift: Fri Dec 11 19:06:01 2026 TSocket::open() connect() <Host: orders Port: 9090>: Connection refused', 'TSocket::open() connect() <Host: orders Port: 9090>: Connection timed out']
- kind: unresolved
  pattern: '<Host: {host} Port: {port}>:? ?(?:Name or service not known|Temporary failure in name resolution|Name does not resolve)'
  examples: 'Thrift: Fri Dec 11 19:06:01 2026 TSocket::open() getaddrinfo() <Host: orders Port: 9090>Name or service not known'

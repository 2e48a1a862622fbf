software: ExternalDNS
phrases:
- kind: not-applied
  pattern: 'No endpoints could be generated from ingress {name}'
  meaning: 'ExternalDNS makes no record for an Ingress ({name}): it has no address yet, or no host name'
  advice: 'See whether kubectl get ingress shows an address. If not, let its controller report one (--publish-service for ingress-nginx). A host name comes from its rules or the annotation external-dns.alpha.kubernetes.io/hostname'
  command: 'kubectl get ingress -A'
  examples: 'No endpoints could be generated from ingress shop/web'
- kind: not-applied
  pattern: 'Skipping (?:record|endpoint) .{0,200}because (?:no hosted zone matching|owner id does not match)'
  meaning: 'ExternalDNS may not write a record: no zone fits it, or the record belongs to somebody else'
  advice: 'Compare --domain-filter and the zones of the account with the name. A record that exists without the TXT record of this ExternalDNS is left alone: delete it by hand once nobody needs it, or set --txt-owner-id to that of its owner'
  examples: ['Skipping record shop.example.org because no hosted zone matching record DNS Name was detected', 'Skipping endpoint shop.example.org 300 IN A 192.0.2.1 because owner id does not match, found: "", required: "prod"']

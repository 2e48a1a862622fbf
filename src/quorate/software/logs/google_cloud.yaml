software: Google Cloud
phrases:
- kind: no-identity
  pattern: 'could not find default credentials|default credentials were not found|iam\.serviceAccounts\.getAccessToken|Anonymous caller does not have|does not have (?:storage|cloudsql|secretmanager|pubsub|bigquery)\.[\w.]+ (?:access|permission)'
  examples: ['google: could not find default credentials', "googleapi: Error 403: Permission 'iam.serviceAccounts.getAccessToken' denied on resource (or it may not exist).", 'Error 403: 123-compute@developer.gserviceaccount.com does not have storage.objects.create access to the Google Cloud Storage object.']
- kind: no-privilege
  pattern: 'Required ''(?P<name>compute\.(?:subnetworks|networks|firewalls|addresses|forwardingRules)\.\w+)'' permission for ''(?P<value>[^'']{1,300})'
  meaning: 'the identity with which the cluster calls Google Cloud has no right on its network ({name})'
  advice: 'In a shared VPC give the service accounts of the cluster the roles Compute Network User on the subnet and, for rules of the firewall, Compute Security Admin in the host project. Else give a role with this permission to the account that the audit log names'
  examples: 'googleapi: Error 403: Required ''compute.subnetworks.use'' permission for ''projects/shop-network/regions/europe-west1/subnetworks/nodes'', forbidden'
- kind: not-applied
  pattern: 'denied by autogke-(?P<name>[\w-]+)\]"?:? ?\[?"?(?P<value>[^"\]]{1,160})?'
  meaning: 'GKE Autopilot does not allow what a pod asks for ({name})'
  advice: 'Switch off in the values what the message names: host ports, the network or processes of the host, privileged containers, writable or other paths of the host than /var/log. Many charts have a setting for Autopilot. What needs such rights runs only on a standard cluster, or if Google has allowed it'
  command: 'helm show values <chart>'
  examples: 'Violations details: {"[denied by autogke-no-host-port]":["container agent specifies host ports [4317 4318], which are disallowed in Autopilot."]}'
- kind: not-applied
  pattern: 'service "{name}" is type "ClusterIP", expected "NodePort" or "LoadBalancer"'
  meaning: 'the load balancer of GKE sends to ports of the nodes, and the Service ({name}) has none'
  advice: 'Let the Service have the type NodePort, or let the balancer send to the pods themselves: annotation cloud.google.com/neg: ''{"ingress": true}'' on the Service'
  command: 'kubectl patch service <service> -n <namespace> -p ''{"spec":{"type":"NodePort"}}'''
  examples: 'Translation failed: invalid ingress spec: service "shop/web" is type "ClusterIP", expected "NodePort" or "LoadBalancer"'

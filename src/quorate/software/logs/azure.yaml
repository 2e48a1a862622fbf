software: Azure
phrases:
- kind: no-identity
  pattern: 'No matching federated identity record found|AADSTS(?:70021|700016|700211|700213)\b|ManagedIdentityCredential|DefaultAzureCredential.*fail|WorkloadIdentityCredential.*(?:unavailable|not (?:fully )?configured)'
  examples: ['AADSTS70021: No matching federated identity record found for presented assertion.', 'DefaultAzureCredential failed to retrieve a token from the included credentials.']
- kind: no-privilege
  pattern: 'does not have authorization to perform action ''(?P<name>Microsoft\.Network/[\w/]+)'' over scope ''(?P<value>[^'']{1,500})'
  meaning: 'the identity with which the cluster calls Azure has no right on its network ({name})'
  advice: 'Give the identity that the message names (its object id) the role Network Contributor on that subnet or its virtual network. It may be another one than that which has the role: the cluster, its nodes and a service principal have identities of their own. Azure takes some minutes to apply it'
  command: 'az role assignment create --role "Network Contributor" --assignee "<object id in the message>" --scope "{value}"'
  examples: 'Status=403 Code="AuthorizationFailed" Message="The client ''a1'' with object id ''a1'' does not have authorization to perform action ''Microsoft.Network/virtualNetworks/subnets/read'' over scope ''/subscriptions/s/resourceGroups/shop/providers/Microsoft.Network/virtualNetworks/shop/subnets/nodes'' or the scope is invalid."'
- kind: no-privilege
  pattern: 'does not have authorization to perform action ''(?P<name>Microsoft\.[\w./]+)'' over scope ''(?P<value>[^'']{1,500})'
  meaning: 'the identity with which the cluster calls Azure lacks a right ({name})'
  advice: 'Give the identity that the message names (its object id) a role that has this right, on what the message names as its scope. Azure takes some minutes to apply it'
  command: 'az role assignment list --all --assignee "<object id in the message>"'
  examples: 'Code="AuthorizationFailed" Message="The client ''a1'' with object id ''a1'' does not have authorization to perform action ''Microsoft.Compute/disks/write'' over scope ''/subscriptions/s/resourceGroups/shop/providers/Microsoft.Compute/disks/pvc-1'' or the scope is invalid."'
- kind: no-privilege
  pattern: 'does not have permission to perform action(?:\(s\))? ''(?P<name>Microsoft\.Network/[\w./]+)'' on the linked scope\(s\) ''(?P<value>[^'']{1,500})'
  meaning: 'the identity with which the cluster calls Azure may not use a part of the network that belongs to another resource group ({name})'
  advice: 'Give the identity that the message names (its object id) the role Network Contributor on what the message names as the linked scope. Azure takes some minutes to apply it'
  command: 'az role assignment create --role "Network Contributor" --assignee "<object id in the message>" --scope "{value}"'
  examples: 'Code="LinkedAuthorizationFailed" Message="The client ''a1'' with object id ''a1'' has permission to perform action ''Microsoft.Network/loadBalancers/write'' on scope ''/subscriptions/s''; however, it does not have permission to perform action ''Microsoft.Network/publicIPAddresses/join/action'' on the linked scope(s) ''/subscriptions/s/resourceGroups/shop/providers/Microsoft.Network/publicIPAddresses/web'' or the linked scope(s) are invalid."'
- kind: invalid-setting
  pattern: 'PublicIPAndLBSkuDoNotMatch|(?P<expected>Standard|Basic) sku load balancer \S+ cannot reference (?P<value>Standard|Basic) sku publicIP'
  meaning: 'the public address and the load balancer of the cluster have different SKUs'
  advice: 'Create the address with the SKU of the load balancer, mostly Standard (az network public-ip create --sku Standard --allocation-method static), in the resource group of the nodes'
  command: 'az network public-ip list --query "[].{name:name,sku:sku.name,group:resourceGroup}" --output table'
  examples: 'Code="PublicIPAndLBSkuDoNotMatch" Message="Standard sku load balancer /subscriptions/s/loadBalancers/kubernetes cannot reference Basic sku publicIP /subscriptions/s/publicIPAddresses/web."'
- kind: missing-object
  pattern: 'user supplied IP Address {host} was not found(?: in resource group {name})?'
  meaning: 'Azure has no public address of this value ({host}) where the cluster looks for it ({name})'
  advice: 'Create it in the resource group of the nodes (MC_...), or name its group in the annotation service.beta.kubernetes.io/azure-load-balancer-resource-group of the Service, and give the identity of the cluster Network Contributor on it'
  command: 'az aks show --resource-group <group> --name <cluster> --query nodeResourceGroup --output tsv'
  examples: 'Error syncing load balancer: failed to ensure load balancer: user supplied IP Address 203.0.113.7 was not found in resource group MC_shop_shop_westeurope'

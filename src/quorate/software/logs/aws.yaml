software: AWS
phrases:
- kind: no-identity
  pattern: 'assumed-role/{name}/i-[0-9a-f]+ is not authorized to perform|not authorized to perform:? sts:AssumeRoleWithWebIdentity'
  examples: ['User: arn:aws:sts::123456789012:assumed-role/workers/i-0f2ab34cd is not authorized to perform: s3:PutObject on resource: "arn:aws:s3:::acme-wal/base"', 'AccessDenied: Not authorized to perform sts:AssumeRoleWithWebIdentity']
- kind: no-identity
  pattern: 'Unable to locate credentials|NoCredentialProviders|Could not load credentials from any providers|no EC2 IMDS role found'
  meaning: 'it has no credentials for AWS'
  advice: 'Give its service account a role (EKS: the annotation eks.amazonaws.com/role-arn or a pod identity association; elsewhere a Secret with keys). If it is to use the role of its node: the metadata of a node answers pods only with a hop limit of 2 (HttpPutResponseHopLimit), or to those with hostNetwork'
  examples: ['botocore.exceptions.NoCredentialsError: Unable to locate credentials', 'Failed build model due to couldn''t auto-discover subnets: NoCredentialProviders: no valid providers in chain.']
- kind: missing-setting
  pattern: 'You must specify a region|Region is missing'
  examples: 'botocore.exceptions.NoRegionError: You must specify a region.'
- kind: login-denied
  pattern: 'AWS Access Key Id you provided does not exist|InvalidClientTokenId|ExpiredToken|UnrecognizedClientException'
  examples: 'An error occurred (ExpiredToken) when calling the GetObject operation: The provided token has expired.'
- kind: no-privilege
  pattern: 'is not authorized to perform: {name}'
  examples: 'User: arn:aws:sts::1:assumed-role/app is not authorized to perform: s3:PutObject on resource: x'
- kind: clock
  pattern: 'Signature expired: \S+ is now earlier than|Signature not yet current'
  examples: 'InvalidSignatureException: Signature expired: 20261218T020000Z is now earlier than 20261218T025000Z'
- kind: no-privilege
  pattern: 'UnauthorizedOperation|AccessDeniedException|AccessDenied'
  examples: ['UnauthorizedOperation: You are not authorized to perform this operation.', 'AccessDenied: Access Denied']
- kind: cloud-quota
  pattern: 'VolumeLimitExceeded|VcpuLimitExceeded|InstanceLimitExceeded|AddressLimitExceeded|LimitExceededException'
  examples: 'VolumeLimitExceeded: You have exceeded your maximum gp3 storage limit'
- kind: no-addresses
  pattern: 'InsufficientFreeAddressesInSubnet|InsufficientCidrBlocks|no available IP/Prefix addresses|assignPodIPv4AddressUnlocked'
  examples: ['InsufficientFreeAddressesInSubnet: The specified subnet does not have enough free addresses to satisfy the request.', 'no available IP/Prefix addresses']
- kind: missing-setting
  pattern: 'EC2 instance metadata is not available|failed to get (?:region|instance) from (?:IMDS|metadata)'
  examples: 'EC2 instance metadata is not available'
- kind: invalid-setting
  pattern: "the region (?:'{value}' )?is wrong; expecting '(?P<expected>[\\w-]+)'|location constraint is incompatible for the region specific endpoint|bucket you are attempting to access must be addressed using the specified endpoint"
  meaning: 'the bucket is in another region than the one that is configured'
  advice: 'Set the region, and the endpoint if one is set, to those of the bucket ({expected})'
  examples: ["AuthorizationHeaderMalformed: The authorization header is malformed; the region 'us-east-1' is wrong; expecting 'eu-west-1'", 'blocks storage: unable to successfully send a request to object storage: The ap-south-2 location constraint is incompatible for the region specific endpoint this request was sent to.', 'PermanentRedirect: The bucket you are attempting to access must be addressed using the specified endpoint.']
- kind: missing-setting
  pattern: 'could not find any suitable subnets? for creating the ELB|(?:couldn''t|unable to) (?:auto-?discover|(?:resolve|discover) at least one) subnets?(?!.{0,80}(?:Credential|AccessDenied|not authorized|Unauthorized|WebIdentity|RequestError))|cannot find at least two subnets from different Availability Zones'
  meaning: 'AWS finds no subnet for the load balancer of a Service or Ingress: none has the tags for it'
  advice: 'Tag the subnets: kubernetes.io/role/elb=1 for public load balancers, kubernetes.io/role/internal-elb=1 for internal ones, and kubernetes.io/cluster/<name of the cluster>=shared. The same name has to be in --cluster-name of the AWS Load Balancer Controller, and an ALB needs subnets in two zones'
  command: 'kubectl get deployment aws-load-balancer-controller -n kube-system -o yaml | grep cluster-name'
  examples: ['failed to ensure load balancer for service shop/web: could not find any suitable subnets for creating the ELB', 'couldn''t auto-discover subnets: unable to resolve at least one subnet (0 match VPC and tags)', 'Reconciler error: unable to discover at least one subnet']
- kind: no-privilege
  pattern: '^Access Denied\.?$|\b(?:bucket|object|iter|S3)\b[^"]{0,40}: Access Denied'
  meaning: 'the object store does not let it use the bucket'
  advice: 'Allow its identity s3:ListBucket on the bucket, and s3:GetObject, s3:PutObject and s3:DeleteObject on what is in it. See also whether it gets that identity at all (the annotation of its service account, or the keys in its Secret)'
  examples: ['Access Denied', 'check exists: stat s3 object: Access Denied.']
- kind: certificate
  pattern: 'no certificate found for host: {host}'
  meaning: 'ACM has no certificate for a host of the Ingress ({host}) in this region'
  advice: 'Request one there, or name it in alb.ingress.kubernetes.io/certificate-arn'
  examples: 'Failed build model due to ingress: shop/web: no certificate found for host: shop.example'
- kind: invalid-setting
  pattern: 'minimum field value of 1, CreateTargetGroupInput\.Port|service type must be either ''NodePort'' or ''LoadBalancer'''
  meaning: 'the load balancer is to send to the nodes, and the Service has no port there'
  advice: 'Set alb.ingress.kubernetes.io/target-type: ip, which needs pods with addresses of the VPC, or give the Service the type NodePort'
  examples: 'failed to build LoadBalancer configuration due to InvalidParameter: 1 validation error(s) found. - minimum field value of 1, CreateTargetGroupInput.Port.'
- kind: twice
  pattern: 'expect exactly one securityGroup tagged with \S+ for eni {name}|expect(?:ed)? exactly one securityGroup tagged'
  meaning: 'several security groups of the nodes have the tag of the cluster, or none has it'
  advice: 'Leave the tag kubernetes.io/cluster/<name of the cluster> on one of the groups of the nodes'
  examples: 'expect exactly one securityGroup tagged with kubernetes.io/cluster/shop for eni eni-1, got: [sg-1 sg-2]'
- kind: missing-setting
  pattern: 'failed to fetch VPC ID from instance metadata'
  meaning: 'the controller cannot ask the metadata of its node, as on Fargate or with a hop limit of 1'
  advice: 'Give it the region and the VPC (--aws-region, --aws-vpc-id; in the chart region and vpcId)'
  examples: 'unable to initialize AWS cloud: failed to get VPC ID: failed to fetch VPC ID from instance metadata'
- kind: no-identity
  pattern: 'not authorized to perform: (?P<name>elasticloadbalancing:\w+|ec2:\w+|wafv2:\w+|acm:\w+|shield:\w+)'
  meaning: 'the identity of a controller lacks a right in IAM ({name})'
  advice: 'Give its role the policy for its present version: each version of the AWS Load Balancer Controller brings a new iam_policy.json. If the message names the role of the node, its service account lacks the annotation with its own role'
  examples: 'User: arn:aws:sts::123456789012:assumed-role/alb/17 is not authorized to perform: elasticloadbalancing:AddTags on resource: x'
- kind: invalid-setting
  pattern: 'lookup (?:elasticloadbalancing|ec2|sts|eks|autoscaling|ssm|secretsmanager|kms|sqs|logs)\.(?P<value>(?![a-z]{2}(?:-\w+)?-(?:north|south|east|west|central)\w*-\d\.)[\w-]+)\.amazonaws\.com\b.{0,60}no such host'
  meaning: 'AWS has no region of this name ({value})'
  advice: 'Correct the region where it is configured, such as eu-west-1 (for the AWS Load Balancer Controller the value region, or --aws-region)'
  examples: 'Post "https://elasticloadbalancing.eu-west1.amazonaws.com/": dial tcp: lookup elasticloadbalancing.eu-west1.amazonaws.com on 10.100.0.10:53: no such host'
- kind: missing-object
  pattern: 'Failed build model due to ingress: {name}: Service \\?"(?P<holder>[\w.-]+)\\?" not found'
  meaning: 'the Ingress names a Service that does not exist ({holder})'
  advice: 'Correct the name of the Service in the Ingress, or create it in the same namespace'
  command: 'kubectl get svc -A'
  examples: 'Failed build model due to ingress: shop/web: Service "webb" not found'
- kind: no-identity
  pattern: '(?:Failed (?:build|deploy) model|auto-?discover|Reconciler error|failed to (?:get|describe|list|provision)).{0,200}NoCredentialProviders'
  meaning: 'a controller finds no credentials for AWS: its service account has no IAM role, and its pods do not reach the metadata of their node'
  advice: 'Give its service account an IAM role (eks.amazonaws.com/role-arn, or a Pod Identity). If it should use the role of the nodes instead: the metadata service answers pods only with a hop limit of 2 (aws ec2 modify-instance-metadata-options --http-put-response-hop-limit 2, and in the launch template)'
  steps:
    restart: 'With a new role, restart it'
  command: 'kubectl get serviceaccount -n kube-system -o yaml | grep role-arn'
  examples: 'Failed build model due to couldn''t auto-discover subnets: NoCredentialProviders: no valid providers in chain. Deprecated.'
- kind: no-privilege
  pattern: 'Encoded authorization failure message'
  meaning: 'AWS does not allow a call to this identity; what exactly it misses stands in the encoded message'
  advice: 'Have it decoded, and allow the action that it names. Mostly a policy is missing, or one of the organisation forbids it'
  command: 'aws sts decode-authorization-message --encoded-message <message> --query DecodedMessage --output text'
  examples: 'UnauthorizedOperation: You are not authorized to perform this operation. Encoded authorization failure message: 4GIOHlTkIaWHQD0Q0m6XSn'
- kind: not-applied
  pattern: 'NodeCreationFailure.{0,40}Instances failed to join the kubernetes cluster|Instances failed to join the kubernetes cluster'
  meaning: 'the machines of a node group start, but do not become nodes of the cluster'
  advice: 'See whether their subnet has a way to the API server, ECR and S3 (a NAT gateway, or VPC endpoints; public subnets have to give out public addresses), whether the role of the nodes has AmazonEKSWorkerNodePolicy and AmazonEC2ContainerRegistryReadOnly, and whether the cluster knows that role. The log of the kubelet on a machine tells which'
  command: 'aws eks describe-nodegroup --cluster-name <cluster> --nodegroup-name <group> --query nodegroup.health'
  examples: 'last error: i-0a1: NodeCreationFailure: Instances failed to join the kubernetes cluster'
- kind: not-applied
  pattern: 'Pod provisioning timed out \(will retry\)'
  meaning: 'Fargate starts a machine for the pod, and that does not reach the cluster or the registry'
  advice: 'The private subnets of the Fargate profile need a way out through a NAT gateway, or VPC endpoints for ECR, S3, STS and the logs, and with a private API server its endpoint. The pod execution role has to be known to the cluster'
  command: 'aws eks describe-fargate-profile --cluster-name <cluster> --fargate-profile-name <profile>'
  examples: 'Pod provisioning timed out (will retry) for pod: shop/web-6bfb4bc65d-x2x4z'
- kind: not-applied
  pattern: 'Misconfigured Fargate Profile: (?:fargate profile {name} )?'
  meaning: 'the Fargate profile ({name}) cannot start pods: its pod execution role is missing, or the cluster does not know it'
  advice: 'Create the profile again with a role that eks-fargate-pods.amazonaws.com may assume and that has AmazonEKSFargatePodExecutionRolePolicy, and keep its entry in aws-auth or the access entries'
  command: 'aws eks describe-fargate-profile --cluster-name <cluster> --fargate-profile-name <profile>'
  examples: 'Misconfigured Fargate Profile: fargate profile shop blocked for new launches due to: Pod execution role is not found in auth config'
- kind: not-applied
  pattern: '[Aa]t least two subnets in two different Availability Zones|Evaluated (?P<offset>\d+) subnets?: .{0,200}tagged for other clusters'
  meaning: 'AWS finds too few subnets for the load balancer: an ALB needs two in different zones, and subnets that are tagged for other clusters do not count'
  advice: 'Tag a subnet in each of two zones: kubernetes.io/role/elb=1 for public load balancers, kubernetes.io/role/internal-elb=1 for internal ones. Where several clusters share them, give each its tag kubernetes.io/cluster/<name of the cluster>=shared, or name the subnets in alb.ingress.kubernetes.io/subnets'
  command: 'kubectl describe ingress -A'
  examples: ['ValidationError: At least two subnets in two different Availability Zones must be specified', 'unable to resolve at least one subnet. Evaluated 1 subnets: 1 are tagged for other clusters']

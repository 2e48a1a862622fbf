software: Argo CD
phrases:
- kind: login-denied
  pattern: 'rpc error: code = Unknown desc = (?:failed to \w+ refs: )?authentication required|failed to list refs: authentication required'
  meaning: 'the Git repository refuses Argo CD: it has no credentials for this address, or they are wrong'
  advice: 'Compare repoURL of the application with the addresses for which Argo CD has credentials. It has to be the one to clone from, not that of a page in the browser (/src/master/, /tree/main). If there are none for it: argocd repo add URL --username USER --password TOKEN'
  command: 'argocd repo list'
  examples: ['rpc error: code = Unknown desc = authentication required', 'failed to list refs: authentication required: Repository not found.']
- kind: login-denied
  pattern: 'authentication required(?:: Repository not found)?|unable to authenticate, attempted methods'
  examples: ['ssh: handshake failed: ssh: unable to authenticate, attempted methods [none publickey], no supported methods remain', 'authentication required: Repository not found.']
- kind: missing-file
  pattern: 'app path does not exist:? {file}|{file}: app path does not exist'
  examples: 'rpc error: code = Unknown desc = charts/web: app path does not exist'
- kind: missing-data
  pattern: 'unable to resolve ''{name}'' to a commit SHA'
  examples: 'rpc error: code = Unknown desc = unable to resolve ''mainn'' to a commit SHA'
- kind: not-applied
  pattern: 'application (?:repo|destination)\b.{0,160} is not permitted in project ''?{name}|namespace \S+ is not permitted in project ''?{name}|do not match any of the allowed destinations in project ''?{name}'
  meaning: 'the project of the application ({name}) does not allow this repository, cluster or namespace'
  advice: 'Add it to the AppProject: sourceRepos, or destinations with the same server or name, and the namespace'
  command: 'argocd proj get {name}'
  examples: ['application destination server ''https://kubernetes.default.svc'' and namespace ''shop'' do not match any of the allowed destinations in project ''team'': application destination {https://kubernetes.default.svc shop} is not permitted in project ''team''', 'namespace shop is not permitted in project ''team''']
- kind: not-applied
  vague: true
  pattern: 'one or more synchronization tasks (?:completed unsuccessfully|are not valid)|one or more objects failed to apply'
  meaning: 'some objects of the application were refused when they were applied'
  advice: 'The result of the last sync says for each object why: correct that in the repository'
  command: 'argocd app get <application> --show-operation'
  examples: 'one or more objects failed to apply, reason: Deployment.apps "web" is invalid'
- kind: not-applied
  pattern: 'is part of applications? {name}(?:/\S+)? and {name}'
  meaning: 'two applications of Argo CD have the same object ({name}), and each changes it back'
  advice: 'Leave it in one of them, or give it another name in the other'
  examples: 'ConfigMap/shop is part of applications argocd/web and api'
- kind: not-applied
  pattern: 'cluster ''?{name}''? has not been configured|there are no clusters with this name: {name}'
  meaning: 'Argo CD does not know the cluster to which the application belongs ({name})'
  advice: 'Add the cluster, or correct spec.destination: that of Argo CD itself is https://kubernetes.default.svc'
  command: 'argocd cluster list'
  examples: ['cluster ''https://10.1.2.3:6443'' has not been configured', 'application destination spec is invalid: unable to find destination server: there are no clusters with this name: prod']
- kind: not-applied
  vague: true
  pattern: 'Manifest generation error|Unable to generate manifests in {file}'
  meaning: 'Argo CD cannot build the manifests of the application ({file})'
  advice: 'The end of the message has the words of Helm or Kustomize: correct that in the repository; the same command shows it on your machine. After the correction: argocd app get APPLICATION --hard-refresh, as errors are kept for a while'
  examples: 'rpc error: code = Unknown desc = Manifest generation error (cached): `helm template . --name-template web` failed exit status 1'
- kind: refused
  pattern: 'Failed to load target state: .{0,200}(?:connection refused|code = Unavailable|DeadlineExceeded|deadline exceeded)'
  meaning: 'argocd-repo-server, which builds the manifests, does not answer in time'
  advice: 'See whether its pod was killed for memory or is short of CPU, and give it more, or more replicas. For large charts raise controller.repo.server.timeout.seconds in argocd-cmd-params-cm'
  command: 'kubectl get pods -n argocd'
  examples: 'Failed to load target state: failed to generate manifest for source 1 of 1: rpc error: code = DeadlineExceeded desc = context deadline exceeded'
- kind: not-applied
  pattern: 'error synchronizing cache state ?: (?P<value>.{1,200})'
  meaning: 'Argo CD cannot read the state of the cluster'
  advice: 'The end of the message says why: a conversion webhook or an API service that does not answer, rights that its service account lacks, or credentials of the cluster that have expired'
  command: 'kubectl get apiservices | grep False'
  examples: 'Failed to load live state: failed to get cluster info for "https://kubernetes.default.svc": error synchronizing cache state : conversion webhook failed'
- kind: login-denied
  pattern: 'Unauthenticated desc = (?:no session information|invalid session)'
  meaning: 'the argocd command is not logged in'
  advice: 'Log in: argocd login ADDRESS (--grpc-web behind most proxies), or give it ARGOCD_AUTH_TOKEN'
  examples: 'FATA[0000] rpc error: code = Unauthenticated desc = no session information'
- kind: not-applied
  pattern: 'resource [\w.]*:(?P<value>\w+) is not permitted in project {name}'
  meaning: 'the project of the application ({name}) does not allow objects of this kind ({value})'
  advice: 'Add the kind to the AppProject: those without a namespace, such as Namespace, ClusterRole and CustomResourceDefinition, to clusterResourceWhitelist, others to namespaceResourceWhitelist. CreateNamespace=true needs the kind Namespace there; or create the namespace beforehand'
  command: 'kubectl get appproject {name} -n <namespace of Argo CD> -o yaml'
  examples: ['resource :Namespace is not permitted in project team', 'resource rbac.authorization.k8s.io:ClusterRole is not permitted in project team']
- kind: not-applied
  pattern: 'application ''(?P<value>[\w./-]+)'' in namespace ''(?P<holder>[\w-]+)'' is not (?:permitted|allowed) to use project ''{name}'''
  meaning: 'the project ({name}) does not take applications from this namespace ({holder})'
  advice: 'Add the namespace to sourceNamespaces of the AppProject. application.namespaces in argocd-cmd-params-cm only lets Argo CD look there'
  command: 'kubectl get appproject {name} -n <namespace of Argo CD> -o yaml'
  examples: 'application ''web'' in namespace ''shop'' is not permitted to use project ''team'''
- kind: not-applied
  pattern: 'Application referencing project {name} which does not exist'
  meaning: 'the application names a project that Argo CD does not find ({name})'
  advice: 'Correct spec.project, or create the AppProject in the namespace of Argo CD itself: it finds none elsewhere'
  command: 'kubectl get appprojects -A'
  examples: 'Application referencing project team which does not exist'
- kind: no-privilege
  pattern: 'permission denied: (?P<value>(?:applications|projects|clusters|repositories|applicationsets|logs|exec|accounts), [\w/*-]+)(?:, {name})?'
  meaning: 'the policy of Argo CD does not allow this user to do it ({value})'
  advice: 'Allow it in policy.csv of the ConfigMap argocd-rbac-cm: p, ROLE, applications, sync, PROJECT/APPLICATION, allow; and g, GROUP, ROLE. For groups of a login service, scopes has to name the claim that has them'
  command: 'kubectl get configmap argocd-rbac-cm -n <namespace of Argo CD> -o yaml'
  examples: 'rpc error: code = PermissionDenied desc = permission denied: applications, sync, team/web, sub: robin, iat: 2024-04-18T10:10:15Z'
- kind: unfinished
  pattern: 'waiting for completion of hook (?P<value>\S*/)?{name}'
  meaning: 'the sync of Argo CD waits for a hook ({name}) to end'
  advice: 'Read the log of that Job: it fails, waits for something, or has a sidecar that does not end. Then terminate the sync and start it again'
  command: 'kubectl get jobs,pods -n <namespace> --sort-by=.metadata.creationTimestamp'
  examples: 'waiting for completion of hook batch/Job/migrate'
- kind: unfinished
  pattern: 'another operation is already in progress'
  meaning: 'Argo CD still works on an earlier sync of the application'
  advice: 'See what that one waits for (its resources that are progressing, a hook), or end it: argocd app terminate-op APPLICATION'
  command: 'argocd app get <application> --show-operation'
  examples: 'rpc error: code = FailedPrecondition desc = another operation is already in progress'

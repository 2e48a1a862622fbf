software: Helm
phrases:
- kind: locked
  pattern: 'another operation \(install/upgrade/rollback\) is in progress'
  meaning: 'an earlier installation or upgrade of this Helm release was interrupted, so it still counts as in progress'
  advice: 'If nobody else is at it: look for the revision that is pending (helm history RELEASE), and go back to the last one that was deployed (helm rollback RELEASE REVISION)'
  risk: 'a rollback replaces what the interrupted upgrade has already changed'
  command: 'helm history <release> -n <namespace>'
  examples: 'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress'
- kind: not-applied
  pattern: '(?P<kind>\w+) "{name}" in namespace "(?P<namespace>[\w-]*)" exists and cannot be imported into the current release'
  meaning: 'an object of the Helm release ({name}) exists already and was not made by this release, so Helm does not touch it'
  advice: 'If the release may have it: upgrade with --take-ownership (Helm 3.17 and newer), or give the object the label and the annotations that the message names. Else remove it from the values, or give it another name there'
  risk: 'from then on Helm changes the object, and deletes it with the release'
  command: 'kubectl get {kind} {name} -n {namespace} --show-labels'
  examples: 'Error: INSTALLATION FAILED: Unable to continue with install: Service "web" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to "Helm"'
- kind: not-applied
  pattern: 'cannot re-use a name that is still in use'
  meaning: 'the namespace has a Helm release of this name already, perhaps one whose installation failed'
  advice: 'Upgrade it instead (helm upgrade --install), or choose another name. helm list -a also shows releases that failed'
  command: 'helm list -a -n <namespace>'
  examples: 'Error: INSTALLATION FAILED: cannot re-use a name that is still in use'
- kind: not-applied
  pattern: '(?:"{name}" )?has no deployed releases'
  meaning: 'the first installation of this Helm release ({name}) never succeeded, so there is nothing to upgrade'
  advice: 'See in its history why, and correct that. Then roll back to a revision that worked if there is one; else repeat helm upgrade --install, which takes over a failed release'
  risk: 'uninstalling deletes what the release has made so far, claims of its templates too: look whether they have data'
  command: 'helm history {name} -n <namespace>'
  examples: 'Error: UPGRADE FAILED: "web" has no deployed releases'
- kind: not-applied
  pattern: '(?:pre|post)-(?:install|upgrade|rollback|delete)(?: hooks?)?\b.{0,160}(?:timed out waiting|BackoffLimitExceeded|deadline exceeded|job failed)'
  meaning: 'a Job that Helm runs before or after the release (a hook) does not succeed'
  advice: 'Read the log of that Job and correct what it says. Helm waits for it'
  command: 'kubectl get jobs,pods -n <namespace> --sort-by=.metadata.creationTimestamp'
  examples: ['Error: UPGRADE FAILED: pre-upgrade hooks failed: job failed: BackoffLimitExceeded', 'Error: INSTALLATION FAILED: failed post-install: timed out waiting for the condition', 'Error: UPGRADE FAILED: pre-upgrade hooks failed: 1 error occurred: * timed out waiting for the condition']
- kind: not-applied
  vague: true
  pattern: '(?:(?:INSTALLATION|UPGRADE) FAILED|Helm (?:install|upgrade) failed|release \S+ failed)\b.{0,160}(?:timed out waiting for the condition|context deadline exceeded|resource not ready)'
  meaning: 'Helm has applied the release, but its objects did not become ready in time'
  advice: 'Look why they are not: at pods that are not ready, claims that are not bound and Services without an address. If they only need longer, raise --timeout'
  command: 'kubectl get pods,pvc,svc -n <namespace>'
  examples: ['Error: INSTALLATION FAILED: timed out waiting for the condition', 'Helm install failed: timed out waiting for the condition', 'Error: UPGRADE FAILED: release web failed, and has been rolled back due to atomic being set: timed out waiting for the condition']
- kind: not-applied
  pattern: 'nil pointer evaluating interface \{\}\.{variable}|<\.Values\.{variable}>: .{0,80}(?:nil|can''t evaluate)'
  meaning: 'a template of the chart reads a value that is not set ({variable})'
  advice: 'Set the value that the message names in the values file; helm show values lists what the chart knows. After a new version of the chart it may have another place'
  command: 'helm show values <chart>'
  examples: 'Error: template: web/templates/ingress.yaml:1:14: executing "web/templates/ingress.yaml" at <.Values.ingress.tls.enabled>: nil pointer evaluating interface {}.enabled'
- kind: not-applied
  pattern: 'execution error at \(\S+\): (?P<value>.{1,200})|values don''t meet the specifications of the schema'
  meaning: 'the chart refuses the values that it is given'
  advice: 'Correct the value that the message names'
  command: 'helm show values <chart>'
  examples: ['Error: execution error at (web/templates/NOTES.txt:4:4): a password is required', "Error: values don't meet the specifications of the schema(s) in the following chart(s):"]
- kind: not-applied
  pattern: 'chart requires kubeVersion: (?P<expected>.{1,40}?) which is incompatible with Kubernetes {version}'
  meaning: 'the chart does not support the version of this cluster ({version})'
  advice: 'Take a version of the chart that does; helm search repo -l lists them'
  command: 'helm search repo <chart> -l'
  examples: 'Error: INSTALLATION FAILED: chart requires kubeVersion: >=1.25.0-0 which is incompatible with Kubernetes v1.24.9'
- kind: not-applied
  pattern: 'no cached repo found|looks like "{value}" is not a valid chart repository|chart "{name}" (?:version "[^"]*" )?(?:matching \S+ )?not found in \S+|no chart (?:name|version) found(?: for {name})?|repo \S+ not found'
  meaning: 'the chart, or this version of it, is not in the repository that is asked'
  advice: 'Update the list of the repository (helm repo update), and compare its address, the name and the version with what it offers'
  command: 'helm repo update'
  examples: ['Error: no cached repo found. (try ''helm repo update'')', 'Error: looks like "https://charts.example.com" is not a valid chart repository or cannot be reached: failed to fetch https://charts.example.com/index.yaml : 404 Not Found', 'no chart version found for web-9.0.0']
- kind: not-applied
  pattern: 'found in Chart\.yaml, but missing in charts/ directory'
  meaning: 'the charts on which this chart depends were not fetched'
  advice: 'Fetch them first'
  command: 'helm dependency build <folder of the chart>'
  examples: 'Error: found in Chart.yaml, but missing in charts/ directory: postgresql'
- kind: not-applied
  pattern: 'YAML parse error on {file}: (?P<value>.{1,120})'
  meaning: 'a template of the chart ({file}) becomes no valid YAML with these values'
  advice: 'Look at what it becomes, mostly a value with a wrong indentation or without quotes'
  command: 'helm template <release> <chart> -f <values file> --debug'
  examples: 'Error: YAML parse error on web/templates/deployment.yaml: error converting YAML to JSON: yaml: line 24: did not find expected key'
- kind: not-applied
  pattern: 'Secret "sh\.helm\.release\.\S+" is invalid: data: Too long'
  meaning: 'the chart is too large for Helm, which keeps each release in a Secret of at most 1 MiB'
  advice: 'Leave out of the chart what it does not need, such as large files and unused dependencies (.helmignore), or split it'
  examples: 'Error: INSTALLATION FAILED: create: failed to create: Secret "sh.helm.release.v1.web.v1" is invalid: data: Too long: must have at most 1048576 bytes'
- kind: retired-version
  pattern: 'from current release manifest.{0,300}?no matches for kind "{name}" in version "(?P<version>[\w./]+)"'
  meaning: 'the manifests that Helm keeps of the last release name an API version that this cluster no longer serves'
  advice: 'Changing the chart alone does not help: Helm compares with what it keeps. Let the plugin mapkubeapis write the new version there (helm plugin install https://github.com/helm/helm-mapkubeapis), then upgrade with a chart that has it, too'
  risk: 'do not uninstall the release to get past this: that deletes what it runs'
  command: 'helm mapkubeapis <release> -n <namespace>'
  examples: 'Error: UPGRADE FAILED: unable to build kubernetes objects from current release manifest: resource mapping not found for name: "web" namespace: "shop" from "": no matches for kind "PodDisruptionBudget" in version "policy/v1beta1"'
- kind: not-applied
  pattern: 'Release not loaded: {name}: release: not found|(?:Error|uninstall|upgrade): release: not found'
  meaning: 'there is no Helm release of this name in this namespace ({name})'
  advice: 'helm list shows in which namespace it is. If Flux says so, somebody has deleted the release without Flux: let it begin anew with flux suspend and flux resume helmrelease, or flux reconcile helmrelease --reset'
  command: 'helm list -A --all'
  examples: ['Helm uninstall failed: uninstall: Release not loaded: web: release: not found', 'Error: release: not found']
- kind: not-applied
  pattern: 'Hook (?P<when>[\w-]+) \S+ failed: jobs\.batch "{name}" already exists'
  meaning: 'the Job of a hook is still there from an earlier try ({name}), so Helm cannot make it again'
  advice: 'See in its log why it did not finish, and correct that. Then delete the Job (kubectl delete job) and repeat the command. In a chart of your own, the hook-delete-policy before-hook-creation does this each time'
  risk: 'do not end a Job that still works'
  command: 'kubectl logs job/{name} -n <namespace> --tail=50'
  examples: 'Error: warning: Hook pre-delete web/templates/uninstall-job.yaml failed: jobs.batch "web-uninstall" already exists'
- kind: not-applied
  pattern: "PASSWORDS ERROR: You must provide your current passwords|'{variable}' must not be empty, please add '--set"
  meaning: 'the chart wants the passwords that the release has already, so that an upgrade does not make new ones'
  advice: 'Read them from the Secret of the release, and pass them with --set as the message says (erlangCookie of RabbitMQ, too). As a part of another chart the name of that part comes first: rabbitmq.auth.erlangCookie. For the very first start any long value will do, which then has to stay the same'
  risk: 'a new password does not fit the data on the volumes: keep the old one, and the claims'
  command: 'kubectl get secrets -n <namespace>'
  examples: ['PASSWORDS ERROR: You must provide your current passwords when upgrading the release.', "'auth.password' must not be empty, please add '--set auth.password=$RABBITMQ_PASSWORD' to the command. To get the current value:"]
- kind: not-applied
  pattern: 'no cached repository for \S+ found|no repository definition for (?P<value>[^\s,"]*[^\s,".])'
  meaning: 'Helm does not know the repository from which the chart takes its dependencies ({value})'
  advice: 'Add it first: helm repo add NAME URL. For Argo CD add it to its repositories (argocd repo add URL --type helm --name NAME), with a login if it has one; a plugin that runs helm itself has to add it before helm dependency build'
  command: 'helm repo list'
  examples: ['Error: no cached repository for helm-manager-e46a8f found. (try ''helm repo update''): open /.cache/helm/repository/helm-manager-e46a8f-index.yaml: no such file or directory', 'Error: no repository definition for https://charts.example.com. Please add the missing repos via ''helm repo add''']
- kind: missing-setting
  pattern: 'Kubernetes cluster unreachable: Get \S+(?:localhost|127\.0\.0\.1|\[::1\]):80(?:80)?/'
  meaning: 'Helm has no kubeconfig, so it asks a server on this machine, where none is'
  advice: 'Name the kubeconfig: KUBECONFIG, or --kubeconfig. It is /etc/rancher/k3s/k3s.yaml with k3s, and /etc/kubernetes/admin.conf with kubeadm. Under sudo the one of root counts'
  command: 'kubectl config view --minify'
  examples: 'Error: INSTALLATION FAILED: Kubernetes cluster unreachable: Get "http://localhost:8080/version": dial tcp [::1]:8080: connect: connection refused'
- kind: refused
  pattern: '(?P<value>Kubernetes cluster unreachable): Get "?https?://(?!localhost|127\.|\[::1\]){host}:{port}/\S+ (?:dial tcp \S+ (?:i/o timeout|connect: \w[\w ]+)|net/http|context deadline)'
  meaning: 'Helm does not reach the API server ({host}): a firewall, a VPN that is off, or a cluster that only answers from its own network'
  advice: 'Compare the address in the kubeconfig with that of the cluster. A private address is only reached from its network: run Helm there, or give the cluster a public endpoint and allow your address'
  command: 'kubectl config view --minify'
  examples: 'Error: Kubernetes cluster unreachable: Get "https://10.8.0.4:6443/version?timeout=32s": dial tcp 10.8.0.4:6443: i/o timeout'

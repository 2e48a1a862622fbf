software: Flux
phrases:
- kind: not-applied
  pattern: 'HelmChart ''{name}'' is not ready|Source is not ready, artifact not found|Source artifact not found, retrying'
  meaning: 'what Flux should install could not be fetched yet ({name})'
  advice: 'The source itself says why: a wrong address, version or password. Correct that'
  command: 'kubectl get helmcharts,helmrepositories,gitrepositories,ocirepositories -A'
  examples: ["HelmChart 'flux-system/shop-web' is not ready", 'Source artifact not found, retrying in 30s']
- kind: not-applied
  vague: true
  pattern: '(?:install|upgrade) retries exhausted|Helm \w+ failed for release .* retries exhausted'
  meaning: 'Flux has tried a Helm release as often as it may, and stopped. The events before say why it failed'
  advice: 'Correct what its first failure says. Then let it try again: flux suspend and flux resume helmrelease, or flux reconcile helmrelease --reset'
  command: 'kubectl describe helmrelease <name> -n <namespace>'
  examples: ['install retries exhausted', 'upgrade retries exhausted']
- kind: not-applied
  pattern: 'dependency ''?{name}''? is not ready'
  meaning: 'it waits for another one, on which it depends ({name})'
  advice: 'Look why that one is not ready: this one follows by itself'
  command: 'kubectl get kustomizations,helmreleases -A'
  examples: "dependency 'flux-system/infra' is not ready"
- kind: not-applied
  pattern: 'kustomize build failed|kustomization path not found: {file}'
  meaning: 'Flux cannot build the manifests of the repository ({file})'
  advice: 'Correct what the message names: a path, or a file that kustomization.yaml lists. kustomize build shows the same on your machine'
  command: 'kustomize build <folder>'
  examples: ['kustomize build failed: accumulating resources: accumulation err=''accumulating resources from ''web.yaml''', 'kustomization path not found: stat /tmp/kustomization-1/apps: no such file or directory']
- kind: not-applied
  vague: true
  pattern: 'health check failed after \S+ ?: timeout waiting for: \[{name} status'
  meaning: 'what Flux has applied did not become ready in time ({name})'
  advice: 'Look at that object and its pods: Flux only waits for them'
  examples: "health check failed after 5m0s: timeout waiting for: [Deployment/shop/web status: 'InProgress']"
- kind: not-applied
  vague: true
  pattern: '{name} (?:dry-run|apply) failed(?::| \()'
  meaning: 'the API server refuses an object of the repository ({name})'
  advice: 'Correct in the repository what the message names'
  examples: "Deployment/shop/web dry-run failed: failed to create typed patch object"
- kind: login-denied
  pattern: '(?:checkout and determine revision|list remote|unable to clone|clone repository).{0,300}(?:authoriz\w+ failed|authentication required|unable to authenticate|invalid credentials|permission denied|could not read Username|403|401)'
  meaning: 'the Git server refuses the token or key with which Flux reads the repository'
  advice: 'Make a new token or deploy key that may read the repository, and put it into the Secret that secretRef of the source names: tokens of GitLab and GitHub expire. For HTTPS it has username and password, for SSH identity and known_hosts'
  command: 'kubectl get gitrepositories -A -o custom-columns=NAME:.metadata.name,URL:.spec.url,SECRET:.spec.secretRef.name'
  examples: ["failed to checkout and determine revision: unable to list remote for 'https://git.example.com/team/flux.git': authorization failed", "failed to checkout and determine revision: unable to clone 'https://git.example.com/team/flux.git': authentication required"]
- kind: not-applied
  pattern: '{name} namespace not specified'
  meaning: 'an object of the repository ({name}) names no namespace, and Flux assumes none'
  advice: 'Set metadata.namespace in its manifest, namespace in kustomization.yaml, or targetNamespace in the Kustomization of Flux'
  command: 'kubectl get kustomizations -A'
  examples: 'Kustomization reconciliation failed: Deployment/web namespace not specified, error: the server could not find the requested resource'

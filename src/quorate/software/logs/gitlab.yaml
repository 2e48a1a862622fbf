software: GitLab Runner
phrases:
- kind: login-denied
  pattern: 'Registering runner\.\.\. forbidden|Verifying runner\.\.\. (?:forbidden|is removed|is not valid)|Checking for jobs\.\.\. forbidden'
  meaning: 'GitLab does not know the token of the runner: it is wrong, or the runner was removed there'
  advice: 'Create a runner in GitLab and give its token (glrt-...) to the runner, with the chart as runnerToken or in its Secret. Registration tokens are off since GitLab 17 unless an administrator allows them'
  examples: ['ERROR: Registering runner... forbidden (check registration token)', 'ERROR: Checking for jobs... forbidden               runner=x1Y2z3']
- kind: unfinished
  pattern: 'prepare environment: waiting for pod running: timed out waiting for pod to start'
  meaning: 'the pod of the job was not running in time: it finds no node, or its image takes long'
  advice: 'Look at the events of the pods in the namespace of the runner while a job waits. If they only need longer, raise poll_timeout of the runner (180 seconds)'
  command: 'kubectl get events -A --field-selector reason=FailedScheduling'
  examples: 'ERROR: Job failed (system failure): prepare environment: waiting for pod running: timed out waiting for pod to start. Check https://docs.gitlab.com/runner/shells/index.html#shell-profile-loading for more information'
- kind: refused
  pattern: 'Cannot connect to the Docker daemon at tcp://{host}:{port}'
  meaning: 'the job wants a Docker daemon that does not run beside it'
  advice: 'Add docker:dind to the services of the job and run the runner with privileged = true, and let the job wait until Docker listens: with TLS on port 2376 with DOCKER_TLS_CERTDIR, without it on 2375 with DOCKER_TLS_CERTDIR="". BuildKit or Buildah build images without Docker'
  risk: 'privileged pods can do everything on their node: give them nodes of their own'
  examples: 'Cannot connect to the Docker daemon at tcp://docker:2375. Is the docker daemon running?'
- kind: no-privilege
  pattern: 'Could not mount /sys/kernel/security'
  meaning: 'Docker in Docker runs without the rights that it needs'
  advice: 'Set privileged = true in [runners.kubernetes] of the runner, or build images with a tool that needs no such rights, such as BuildKit rootless or Buildah'
  risk: 'privileged pods can do everything on their node: give them nodes of their own'
  examples: 'Could not mount /sys/kernel/security.'
- kind: login-denied
  pattern: 'error checking push permissions -- make sure you entered the correct tag name'
  meaning: 'the registry does not let kaniko push the image: the login or the name is wrong'
  advice: 'Give kaniko a /kaniko/.docker/config.json with a login for exactly this registry that may push, and compare the host in --destination with it'
  examples: 'kaniko: error checking push permissions -- make sure you entered the correct tag name, and that you are authenticated correctly, and try again'
- kind: login-denied
  pattern: 'could not read Username for ''https?://{host}'
  meaning: 'git gets no user and password for this server, where it cannot ask for them'
  advice: 'Give it a token: in the address, by a credential helper or .netrc from a Secret. For submodules in GitLab use relative addresses, so that the token of the job counts'
  examples: "fatal: could not read Username for 'https://git.example.org': No such device or address"

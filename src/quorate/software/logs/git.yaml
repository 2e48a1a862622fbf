software: Git
phrases:
- kind: certificate
  pattern: 'knownhosts: key mismatch|REMOTE HOST IDENTIFICATION HAS CHANGED'
  meaning: 'the Git server presents another SSH host key than the one that is kept in known_hosts'
  advice: 'Fetch its present key, compare the fingerprint with the one that the provider publishes, and replace the line in known_hosts: for Flux in the Secret that secretRef of the GitRepository names, for Argo CD in the ConfigMap argocd-ssh-known-hosts-cm'
  risk: 'who does not compare the fingerprint trusts whoever answers'
  command: 'ssh-keyscan <host of the Git server>'
  examples: ["unable to clone 'ssh://git@git.example.com/team/flux.git', error: ssh: handshake failed: knownhosts: key mismatch", '@    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @']
- kind: certificate
  pattern: 'knownhosts: key is unknown|Host key verification failed|No (?:\w+ )?host key is known for {host}'
  meaning: 'known_hosts has no SSH host key of the Git server ({host})'
  advice: 'Fetch its key, compare the fingerprint with the one that the provider publishes, and add it to known_hosts: for Flux in the Secret that secretRef of the GitRepository names, for Argo CD in the ConfigMap argocd-ssh-known-hosts-cm. A server at another port than 22 needs a line of the form [host]:port'
  risk: 'who does not compare the fingerprint trusts whoever answers'
  command: 'ssh-keyscan <host of the Git server>'
  examples: ['ssh: handshake failed: knownhosts: key is unknown', 'Host key verification failed.']

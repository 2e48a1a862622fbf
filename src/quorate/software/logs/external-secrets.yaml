software: External Secrets
phrases:
- kind: not-applied
  pattern: '(?:Cluster)?SecretStore "?{name}"? is not ready|\bInvalidProviderConfig\b|unable to validate store'
  meaning: 'the store from which Secrets are made ({name}) cannot be used: its settings or its login to the provider are wrong'
  advice: 'Correct the store first: its own events say what fails. The Secrets then follow by themselves'
  command: 'kubectl describe secretstores,clustersecretstores -A'
  examples: ['SecretStore "vault" is not ready', 'InvalidProviderConfig: unable to log in with Kubernetes auth']
- kind: not-applied
  pattern: '(?:Cluster)?SecretStore(?:\.external-secrets\.io)? "{name}" not found'
  meaning: 'the store of an ExternalSecret ({name}) does not exist under this kind in its namespace'
  advice: 'If it is a ClusterSecretStore, say so: kind: ClusterSecretStore in secretStoreRef'
  command: 'kubectl get secretstores,clustersecretstores -A'
  examples: 'could not get SecretStore "vault", SecretStore.external-secrets.io "vault" not found'
- kind: missing-data
  pattern: 'Secrets Manager can''t find the specified secret|SecretNotFound: A secret with|(?:^|: )Secret does not exist$|cannot find secret data for key:? "?{name}'
  meaning: 'the provider has no secret of this name ({name})'
  advice: 'Correct remoteRef.key and property of the ExternalSecret, with the whole path, and the region or mount of its store; or create the secret there'
  command: 'kubectl get externalsecrets -A'
  examples: ["ResourceNotFoundException: Secrets Manager can't find the specified secret.", 'cannot find secret data for key: "db"']
- kind: not-applied
  pattern: 'could not get secret data from provider|\bSecretSyncedError\b'
  meaning: 'the secret cannot be read from the provider; the events of the ExternalSecret and the log of the operator say why'
  advice: 'Look there: mostly the key does not exist, or the login of its store may not read it'
  command: 'kubectl describe externalsecrets -A | grep -A8 Events'
  examples: ['could not get secret data from provider', 'SecretSyncedError']

software: Vault
servers: [vault]
phrases:
- kind: no-leader
  pattern: 'failed to make requestVote RPC'
  over: 'entering leader state|post-unseal setup complete'
  meaning: 'Vault has no leader: it does not reach the other members. One that is sealed does not listen for them'
  advice: 'Unseal each member, not only this one: kubectl exec into each pod, and run vault operator unseal as often as keys are needed. If they are unsealed, see whether they run, and whether port 8201 is open between them'
  risk: 'remove no member and no claim to get a leader: a majority of them has the data'
  examples: 'storage.raft: failed to make requestVote RPC: target="{Voter 56796c78 vault-2.vault-internal:8201}" error="dial tcp 10.0.4.49:8201: connect: connection refused"'
- kind: login-denied
  pattern: '/v1/auth/\S+/login[. ].{0,40}Code: 40[03]|error authenticating:.{0,200}Code: 40[03]|service account name not authorized|namespace not authorized|invalid role name "{name}"|lookup failed: service account unauthorized'
  meaning: 'Vault does not let its service account in'
  advice: 'Compare the role in Vault with the pod: its name in the annotation, bound_service_account_names and bound_service_account_namespaces. If they fit, Vault cannot check the token: auth/kubernetes/config needs kubernetes_host and the CA of this cluster, and a reviewer that may create tokenreviews (ClusterRole system:auth-delegator). The log of Vault says which it is'
  examples: ['[ERROR] auth.handler: error authenticating: Error making API request. URL: PUT https://vault.shop:8200/v1/auth/kubernetes/login Code: 403. Errors: * permission denied', '* invalid role name "orders"', '* service account name not authorized', 'login unauthorized due to: lookup failed: service account unauthorized']
- kind: no-privilege
  pattern: 'vault\.(?:read|list|write)\({name}\).{0,300}Code: 403|URL: (?:GET|LIST|PUT|POST) \S+/v1/(?!auth/){name}[. ]{1,3}Code: 403|preflight capability check returned 403'
  meaning: 'the policy of its role in Vault does not allow what it wants to read ({name})'
  advice: 'Give the policy "read" for exactly this path. With version 2 of the key-value engine the path has data/ after the name of the engine, in the policy and in the request: secret/data/orders. Compare both letter by letter, a blank counts, too'
  examples: ['template server: vault.read(kv/orders): Error making API request. URL: GET https://vault/v1/kv/orders Code: 403. Errors: * 1 error occurred: * permission denied', 'preflight capability check returned 403, please ensure client''s policies grant access to path "secret/"']
- kind: no-identity
  pattern: 'Error parsing Seal configuration|error fetching (?:AWS|Azure|Google|GCP)\S* .{0,40}(?:key|KMS)'
  meaning: 'it cannot use the key service that unseals it'
  advice: 'Check the identity of its service account at the cloud, and that it may use this key (for AWS kms:Encrypt, kms:Decrypt, kms:DescribeKey)'
  risk: 'without this key its data cannot be read: do not let anybody delete it'
  examples: 'Error parsing Seal configuration: error fetching AWS KMS wrapping key information: NoCredentialProviders: no valid providers in chain'
- kind: no-leader
  pattern: 'failed to get raft challenge|failed to join any raft leader node'
  over: 'successfully joined the raft cluster|post-unseal setup complete'
  meaning: 'it cannot join: the member that it asks is sealed, not initialised, not reachable, or has the other scheme (http, https)'
  advice: 'Initialise and unseal the first member, and only then let the others join (vault operator raft join with its address, or retry_join), and unseal them with the same keys. With TLS give the address with https, and the CA (leader_ca_cert_file)'
  risk: 'do not run vault operator init on a second member: that makes another Vault'
  examples: '* failed to join raft cluster: failed to get raft challenge'
- kind: locked
  pattern: 'failed to open bolt file: timeout'
  meaning: 'another Vault has the file of its data open'
  advice: 'Look for an old pod of the same member that is still ending, or a volume that two pods share'
  risk: 'do not delete vault.db'
  examples: 'Error initializing storage of type raft: failed to create fsm: failed to open bolt file: timeout'
- kind: missing-data
  pattern: 'Invalid path for a versioned K/V secrets engine'
  meaning: 'the engine has versions, so its path needs data/ after the name of the engine'
  advice: 'Ask for secret/data/orders instead of secret/orders, also in policies'
  examples: 'Invalid path for a versioned K/V secrets engine. See the API docs for the appropriate API endpoints to use.'
- kind: not-applied
  pattern: 'admission webhook "{name}" denied the request: (?P<value>error validating agent configuration: no Vault role found)'
  meaning: 'the pod asks the injector of Vault for secrets, and names no role'
  advice: 'Set the annotation vault.hashicorp.com/role in the template of the pod'
  examples: 'admission webhook "vault.hashicorp.com" denied the request: error validating agent configuration: no Vault role found'
- kind: login-denied
  pattern: 'missing client token|error validating token: invalid token|lookup-self Code: 403'
  meaning: 'Vault gets no token, or one that has expired or was revoked'
  advice: 'Log in again (vault login), or let the client renew its token. In a pod let the agent or the Kubernetes login of Vault do so'
  examples: '* missing client token'
- kind: unfinished
  pattern: 'entering seal migration mode; Vault will not automatically unseal'
  over: 'seal migration complete|post-unseal setup complete'
  meaning: 'Vault was set up with keys of persons and now has a key service, so it waits for its change to that'
  advice: 'Unseal each member once more with the old keys and the option for the change: vault operator unseal -migrate. After that it unseals itself'
  risk: 'do not initialise it again: its data would be gone'
  examples: 'core: entering seal migration mode; Vault will not automatically unseal even if using an autoseal: from_barrier_type=shamir to_barrier_type=awskms'
- kind: login-denied
  pattern: 'claim "iss" is invalid|invalid issuer \(iss\) claim'
  meaning: 'Vault expects another issuer of the tokens than this cluster has'
  advice: 'Set disable_iss_validation=true in auth/kubernetes/config (the default since 1.9), or issuer to that of the cluster: kubectl get --raw /.well-known/openid-configuration'
  examples: '* claim "iss" is invalid'
- kind: harmless
  pattern: 'Couldn''t start vault with IPC_LOCK|raft FSM db file has wider permissions than needed|Vault is already initialized'
  meaning: 'Vault says this at its start, and runs well with it'
  examples: ["Couldn't start vault with IPC_LOCK. Disabling IPC_LOCK, please use --cap-add IPC_LOCK", 'raft FSM db file has wider permissions than needed']

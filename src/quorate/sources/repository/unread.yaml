# Tools that we do not run: the suffixes of their files, a text that a file must have, and a pattern that shows a workload in it.
- {tool: Terraform, suffixes: [.tf], stateful: "yes", pattern: '^resource +"kubernetes_stateful_set'}
- {tool: Terraform, suffixes: [.tf], stateful: maybe, pattern: '^resource +"(helm_release|kubernetes_manifest|kubectl_manifest)"'}
- {tool: CUE, suffixes: [.cue], stateful: "yes", pattern: '"StatefulSet"|#StatefulSet'}
- {tool: KCL, suffixes: [.k], stateful: "yes", pattern: '\bStatefulSet\b'}
- tool: cdk8s or Pulumi
  suffixes: [.ts, .js, .py, .go, .java]
  stateful: "yes"
  pattern: '(?s)\A(?=.*?(cdk8s|@pulumi/|pulumi.kubernetes)).*StatefulSet\('
- {tool: ytt, suffixes: [.yaml, .yml], stateful: "yes", has: '#@', pattern: '(?s)\A(?=.*?#@[ a-z]).*^kind: StatefulSet'}
- {tool: Fleet, suffixes: [fleet.yaml], stateful: maybe, pattern: '^ +(repo: |chart: *\W?oci:)'}
- {tool: Skaffold, suffixes: [skaffold.yaml], stateful: maybe, pattern: '\bremoteChart:'}
- {tool: the Helm Operator of Flux 1, suffixes: [.yaml, .yml], stateful: maybe, has: helm., pattern: '^apiVersion: \W?helm\.fluxcd\.io/'}
- {tool: Crossplane, suffixes: [.yaml, .yml], stateful: maybe, has: helm., pattern: '^apiVersion: \W?helm\.(m\.)?crossplane\.io/\w+\W?\nkind: Release'}

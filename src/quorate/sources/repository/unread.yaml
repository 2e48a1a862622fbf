# Tools that we do not run: the suffixes of their files, and a pattern that shows a workload in one.
- {tool: Terraform, suffixes: [.tf], stateful: "yes", pattern: '^resource +"kubernetes_stateful_set'}
- {tool: Terraform, suffixes: [.tf], stateful: maybe, pattern: '^resource +"(helm_release|kubernetes_manifest|kubectl_manifest)"'}
- {tool: CUE, suffixes: [.cue], stateful: "yes", pattern: '"StatefulSet"|#StatefulSet'}
- {tool: KCL, suffixes: [.k], stateful: "yes", pattern: '\bStatefulSet\b'}
- tool: cdk8s or Pulumi
  suffixes: [.ts, .js, .py, .go, .java]
  stateful: "yes"
  pattern: '(?s)\A(?=.*?(cdk8s|@pulumi/|pulumi.kubernetes)).*StatefulSet\('
- {tool: ytt, suffixes: [.yaml, .yml], stateful: "yes", pattern: '(?s)\A(?=.*?#@[ a-z]).*^kind: StatefulSet'}

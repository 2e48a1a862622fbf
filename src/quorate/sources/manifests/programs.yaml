# The programs that render manifests: where their makers say how to install them.
helm: https://helm.sh/docs/intro/install
kustomize: https://kubectl.docs.kubernetes.io/installation/kustomize
kubectl: https://kubernetes.io/docs/tasks/tools
flux: https://fluxcd.io/flux/installation
helmfile: https://helmfile.readthedocs.io/en/latest/#installation
jsonnet: https://github.com/google/go-jsonnet#installation-instructions
tk: https://tanka.dev/install

# Quorate in k9s. Copy this file to ~/.config/k9s/plugins/ (on macOS: ~/Library/Application Support/k9s/plugins/).
# It needs quorate and less on the PATH. No key changes the cluster: failures and drains are only simulated.
plugins:
  quorate-diagnose:
    shortCut: Shift-Y
    description: Diagnose
    scopes: [statefulsets, deployments, daemonsets, jobs, pods, services, persistentvolumeclaims]
    command: env
    args:
    - KUBECONFIG=$KUBECONFIG # not --kubeconfig: it may be empty, or a list of files
    - sh
    - -c
    # Names are arguments of the script, never a part of its text.
    - &paged '{ echo "quorate $*"; COLUMNS=$(tput cols) FORCE_COLOR=1 quorate "$@"; } 2>&1 | LESS= less -RK'
    - sh
    - diagnose
    - $RESOURCE_NAME/$NAME
    - --namespace=$NAMESPACE
    - --context=$CONTEXT
  quorate-status:
    shortCut: Shift-H
    description: Roles and lag
    scopes: [statefulsets, deployments, pods]
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *paged, sh, status, $RESOURCE_NAME/$NAME, --namespace=$NAMESPACE, --context=$CONTEXT]
  quorate-audit:
    shortCut: Shift-Q
    description: Audit
    scopes: [statefulsets, deployments]
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *paged, sh, audit, $RESOURCE_NAME/$NAME, --namespace=$NAMESPACE, --context=$CONTEXT]
  quorate-rehearse:
    shortCut: Shift-E
    description: Rehearse
    scopes: [statefulsets]
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *paged, sh, rehearse, $RESOURCE_NAME/$NAME, --namespace=$NAMESPACE, --context=$CONTEXT]
  quorate-what-if-delete:
    shortCut: Shift-W
    description: What if deleted
    scopes: [pods]
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *paged, sh, rehearse, pod/$NAME, --what-if=delete, --namespace=$NAMESPACE, --context=$CONTEXT]
  quorate-what-if-drain:
    shortCut: Shift-W
    description: What if drained
    scopes: [nodes]
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *paged, sh, rehearse, node/$NAME, --what-if=drain, --all-namespaces, --context=$CONTEXT]
  quorate-what-if-fail:
    shortCut: Shift-E
    description: What if it fails
    scopes: [nodes]
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *paged, sh, rehearse, node/$NAME, --what-if=fail, --all-namespaces, --context=$CONTEXT]

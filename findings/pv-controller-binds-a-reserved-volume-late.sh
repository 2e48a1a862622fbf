#!/usr/bin/env bash
# kube-controller-manager 1.34.3 (conda-forge), and a PVC that names a PV which is reserved for it: the documented way to reuse a volume.
#
# The PV is Bound at once, but the PVC often stays Pending, without an event, until the controller's next resync (every 15 s). Any
# change of the PVC, such as a new annotation, binds it at once. It is a race, so the count varies; it takes one to pass.
#
# Seen: "11 of 20 PVCs were Pending 2 s after their PV was Bound; an annotation bound 11 of them"
set -euo pipefail
command -v micromamba > /dev/null || { echo "needs micromamba, to install Kubernetes from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'kill -9 $(jobs -p) 2> /dev/null || true; wait 2> /dev/null; rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/k" --override-channels --channel conda-forge \
  etcd=3.4.16 kubernetes-server=1.34.3 kubernetes-client=1.34.3 > log
export PATH=$folder/k/bin:$PATH KUBECONFIG=$folder/config KUBECACHEDIR=$folder/cache
etcd --data-dir data --listen-client-urls http://127.0.0.1:23791 --advertise-client-urls http://127.0.0.1:23791 \
  --listen-peer-urls http://127.0.0.1:23801 > etcd.log 2>&1 &
openssl genrsa -out key 2048 2> log
echo 'token-of-the-test,admin,admin,system:masters' > tokens.csv
kube-apiserver --etcd-servers http://127.0.0.1:23791 --cert-dir "$folder" --bind-address 127.0.0.1 --secure-port 26445 \
  --token-auth-file tokens.csv --service-account-issuer https://test --service-account-key-file key \
  --service-account-signing-key-file key --service-cluster-ip-range 10.96.0.0/16 > api.log 2>&1 &
cat > config <<C
{apiVersion: v1, kind: Config, current-context: t, contexts: [{name: t, context: {cluster: t, user: t}}],
 clusters: [{name: t, cluster: {server: "https://127.0.0.1:26445", certificate-authority: apiserver.crt}}],
 users: [{name: t, user: {token: token-of-the-test}}]}
C
for _ in $(seq 120); do kubectl get namespace default > log 2>&1 && break || sleep 0.5; done
kube-controller-manager --kubeconfig config --leader-elect=false --secure-port 0 \
  --controllers persistentvolume-binder-controller > controller.log 2>&1 &

phase() { kubectl get "$1" --output 'jsonpath={.status.phase}'; }
late=0 cured=0
for i in $(seq 20); do
  kubectl create --filename - > log <<C
{apiVersion: v1, kind: PersistentVolume, metadata: {name: v$i}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
 hostPath: {path: /v$i}, claimRef: {namespace: default, name: c$i}}}
C
  kubectl wait "pv/v$i" --for 'jsonpath={.status.phase}=Available' > log
  kubectl create --filename - > log <<C
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c$i},
 spec: {volumeName: v$i, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
C
  sleep 2
  [ "$(phase "pv/v$i") $(phase "pvc/c$i")" = "Bound Pending" ] || continue
  late=$((late + 1))
  kubectl annotate "pvc/c$i" touched=yes > log
  sleep 1
  [ "$(phase "pvc/c$i")" != Bound ] || cured=$((cured + 1))
done
echo "$late of 20 PVCs were Pending 2 s after their PV was Bound; an annotation bound $cured of them"
[ "$late" -gt 0 ] && [ "$cured" = "$late" ]

# shellcheck shell=bash
# Starts the commands of kubeadm's static Pods, and CoreDNS, as plain processes on a machine of cluster.sh.
set -eu
[ -e /run/booted ]
cat >/run/kubeadm.yaml <<CONFIG
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short)
encryptionAlgorithm: ECDSA-P256
networking: { serviceSubnet: 10.96.0.0/12 }
controllerManager: &alone { extraArgs: [{ name: leader-elect, value: "false" }] }
scheduler: *alone
apiServer: { extraArgs: [{ name: kubelet-preferred-address-types, value: InternalIP }] }
etcd: { local: { imageTag: $(etcd --version | awk 'NR == 1 { print $3 }')-0 } }
CONFIG
for phase in 'certs all' 'kubeconfig all' 'control-plane all' 'etcd local'; do
  # shellcheck disable=SC2086
  kubeadm init phase $phase --config /run/kubeadm.yaml
done

start() {
  mapfile -t command < <(yq '.spec.containers[0].command[]' "/etc/kubernetes/manifests/$1.yaml")
  "${command[@]}" &>"/var/log/$1.log" &
}
start etcd
start kube-apiserver
timeout 90 sh -c 'until curl -fsk https://127.0.0.1:6443/readyz; do sleep 0.3; done'
start kube-controller-manager
start kube-scheduler
printf '.:53 {\nlog\nkubernetes cluster.local {\nkubeconfig /etc/kubernetes/super-admin.conf kubernetes-super-admin@kubernetes\n}\n}\n' >/run/Corefile
coredns -conf /run/Corefile &>/var/log/coredns.log &

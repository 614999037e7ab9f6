# shellcheck shell=bash
# Starts the kubelet and kube-proxy on a node of cluster.sh: bash join.sh ADDRESS KUBE-PROXY'S-API-PORT <KUBECONFIG
set -eu
[ -e /run/booted ]
cat >/etc/kubernetes/kubelet.conf
mkdir -p /var/lib/kubelet
echo "KUBELET_KUBEADM_ARGS=--node-ip=$1" >/var/lib/kubelet/kubeadm-flags.env
cat "$(dirname "$0")/../incidents/kubelet.yaml" - >/var/lib/kubelet/config.yaml <<CONFIG
clusterDNS: [10.96.0.10]
clusterDomain: cluster.local
authentication: { x509: { clientCAFile: /etc/kubernetes/ca.crt } }
authorization: { mode: AlwaysAllow }
CONFIG
yq '.clusters[0].cluster.certificate-authority-data' /etc/kubernetes/kubelet.conf | base64 -d >/etc/kubernetes/ca.crt
systemctl start kubelet
kube-proxy --kubeconfig /etc/kubernetes/kubelet.conf --master "https://192.168.64.2:${2:-6443}" \
  --cluster-cidr 10.244.0.0/16 --conntrack-max-per-core 0 --oom-score-adj 0 &>/var/log/kube-proxy.log &

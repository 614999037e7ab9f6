# shellcheck shell=bash
# Runs `kubeadm init` on a machine of cluster.sh: bash init.sh [ENDPOINTS-OF-AN-EXTERNAL-ETCD]
set -eu
[ -e /run/booted ]
mkdir /run/patches
# This release of etcd has neither /livez nor /readyz.
printf 'spec: {containers: [{name: etcd, livenessProbe: &health {httpGet: {path: /health}}, readinessProbe: *health, startupProbe: *health}]}' >/run/patches/etcd.yaml
etcd="local: { imageTag: $(etcd --version | awk 'NR == 1 { print $3 }')-0 }"
[ $# = 0 ] || etcd="external: { endpoints: [\"${1//,/\",\"}\"] }"
cat >/run/kubeadm.yaml <<CONFIG
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
patches: { directory: /run/patches }
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short)
networking: { serviceSubnet: 10.96.0.0/12, podSubnet: 10.244.0.0/16 }
etcd: { $etcd }
---
$(cat "$(dirname "$0")/kubelet.yaml")
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
conntrack: { maxPerCore: 0 }
oomScoreAdj: 0
CONFIG
kubeadm init --config /run/kubeadm.yaml --ignore-preflight-errors=all

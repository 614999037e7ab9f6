#!/usr/bin/env bash
# Starts a cluster with three real nodes in a sandbox, after installing the missing programs from Debian and conda-forge.
#   bash test/parity/start-nodes.sh                      opens a shell there, with the functions of keys/prelude.sh
#   bash test/parity/start-nodes.sh SCRIPT [ARGUMENT…]   runs a script in that shell instead, which starts the cluster itself
#   bash test/parity/start-nodes.sh --install            only installs
# It needs root, cgroup v1, apt-get and micromamba. The sandbox has no route to any other network, and ends with the shell.
set -euo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
programs=$top/.cache/real-nodes

fail() { echo "real-nodes: $1" >&2; exit 2; }
[ $# = 0 ] || [ "$1" = --install ] || [ -f "$1" ] || { sed -n '2,6s/^# //p' "$0"; exit 2; }
[ "$(id -u)" = 0 ] || fail "needs root"
[ -d /sys/fs/cgroup/freezer ] || fail "needs cgroup v1"

missing=()
for package in nginx-light haproxy containerd runc containernetworking-plugins busybox netcat-openbsd socat iptables conntrack iproute2 buildah curl jq openssl \
  tcpdump iputils-ping net-tools dnsmasq-base dhcpcd-base; do
  [ "$(dpkg-query -Wf '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing+=("$package")
done
if [ ${#missing[@]} -gt 0 ]; then
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"
fi
if [ ! -x "$programs/bin/kubelet" ] || [ ! -x "$programs/bin/yq" ]; then
  command -v micromamba >/dev/null || fail "needs micromamba"
  micromamba create -q -y -p "$programs" -c conda-forge kubernetes=1.34.3 kubernetes-helm etcd coredns go-yq \
    nodejs=24 postgresql=17 redis-server=8 traefik=3.7.1 prometheus
fi
[ "${1:-}" != --install ] || exit 0

home=$(mktemp -d)
trap 'rm -rf "$home"' EXIT
printf '. %q\ncd\n' "$top/test/parity/keys/prelude.sh" >"$home/start"
if [ $# = 0 ]; then
  echo 'real_cluster 3; pod_network' >>"$home/start"
  shell=(bash --rcfile "$home/start" -i)
else
  # Process 1 ignores a signal that it has no handler for.
  printf 'trap "exit 130" INT TERM\n. %q\n' "$(realpath "$1")" >>"$home/start"
  shell=(bash "$home/start" "${@:2}")
fi
env -i PATH="$programs/bin:$PATH" HOME="$home" KUBECONFIG="$home/cp/admin.conf" TERM="${TERM:-dumb}" LC_ALL=C.UTF-8 TOP="$top" \
  unshare --net --mount --uts --pid --fork --kill-child --mount-proc "${shell[@]}"

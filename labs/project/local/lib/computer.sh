# shellcheck shell=bash
# Finds settings of your computer with which kind's cluster would fail minutes later, and for no obvious reason.

check_computer() {
  local problems
  if cluster_exists; then
    own_kubeconfig >/dev/null
    problems=$(check_inotify)
  else
    problems=$(check_inotify && check_kind && check_kubectl "$node_image" && check_cgroups && check_proxy)
  fi
  stop_for "$problems"
}

# A cluster that exists may have any version.
check_skew() {
  stop_for "$(check_kubectl "$(kubectl get --raw /version)")"
}

stop_for() {
  [ -z "$1" ] || fail "$1
Nothing was changed. To go on regardless, add --no-checks."
}

# Each container takes an instance, and all nodes share one limit. macOS has no such setting.
# Source: https://kind.sigs.k8s.io/docs/user/known-issues/#pod-errors-due-to-too-many-open-files
check_inotify() {
  local limit
  limit=$(PATH=$PATH:/usr/sbin:/sbin sysctl -n fs.inotify.max_user_instances 2>/dev/null) || return 0
  [ "$limit" -ge 512 ] || echo "Linux allows $limit inotify instances, which four nodes can use up. Raise the limits until the next reboot:
  sudo sysctl fs.inotify.max_user_watches=524288
  sudo sysctl fs.inotify.max_user_instances=512"
}

check_kind() {
  local version
  version=$(kind version -q)
  if [[ $version =~ ^0\.([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -lt "${kind_version#0.}" ]; then
    echo "The nodes' image needs kind $kind_version or later, and you have $version."
  fi
}

# Takes a text with the cluster's version. Source: https://kubernetes.io/releases/version-skew-policy/#kubectl
check_kubectl() {
  local release minor client='"gitVersion": "v1\.([0-9]+).*"platform": "([^"]+)"'
  [[ $1 =~ v1\.([0-9]+)\.[0-9]+ ]] || return 0
  release=${BASH_REMATCH[0]} minor=${BASH_REMATCH[1]}
  [[ $(kubectl version --client -o json) =~ $client ]] || return 0
  if [ "${BASH_REMATCH[1]}" -lt $((minor - 1)) ] || [ "${BASH_REMATCH[1]}" -gt $((minor + 1)) ]; then
    echo "Kubernetes 1.$minor needs kubectl 1.$((minor - 1)) to 1.$((minor + 1)), and you have 1.${BASH_REMATCH[1]}. Put this one first in your PATH:
  curl -fLO https://dl.k8s.io/release/$release/bin/${BASH_REMATCH[2]}/kubectl && chmod +x kubectl"
  fi
}

# Source: the release notes of kind 0.31.0, on Kubernetes 1.35 and later.
check_cgroups() {
  if [ "$(docker info --format '{{.CgroupVersion}}')" = 1 ]; then
    echo "The nodes need cgroup v2, and Docker uses v1. Update your system, which on Windows means WSL."
  fi
}

# kind passes this variable on to the nodes. Its value is not printed, because it may contain a password.
check_proxy() {
  local loopback='(^|[/@])(localhost|127(\.[0-9]+){3}|\[::1\])([:/]|$)'
  if [[ ${HTTPS_PROXY:-${https_proxy:-}} =~ $loopback ]]; then
    echo "HTTPS_PROXY or https_proxy names a loopback address. In a node, that is the node itself, so no image could be pulled.
Use an address of your proxy that containers can reach, or unset both variables."
  fi
}

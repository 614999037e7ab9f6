# shellcheck shell=bash
# Everything that needs kind. The cluster has its own kubeconfig, so yours is neither read nor changed.
cluster=tea-shop
kind_version=0.33
# From the release notes of that version.
node_image=kindest/node:v1.36.4@sha256:099e049362a1526b2db71494e1947aae99bd16290d7c895f2b7ea312e3cbfaed
export KIND_EXPERIMENTAL_PROVIDER=docker

cluster_exists() {
  local names
  names=$(kind get clusters 2>"$scratch/error") || fail "kind cannot list its clusters. Is Docker running? $(cat "$scratch/error")"
  grep -qx "$cluster" <<<"$names"
}

create_cluster() {
  step "Creating the cluster $cluster"
  mkdir -p "$state"
  kind create cluster --name "$cluster" --image "$node_image" --config local/kind.yaml --kubeconfig "$state/kubeconfig"
}

# A name proves nothing, but each cluster has its own certificate authority.
own_kubeconfig() {
  local config authority
  config=$(kind get kubeconfig --name "$cluster") ||
    fail "The cluster $cluster does not respond. Start its containers, or remove it: kind delete cluster --name $cluster"
  authority=$(awk '$1 == "certificate-authority-data:" { print $2 }' <<<"$config")
  if [ -z "$authority" ] || ! grep -qsF "$authority" "$state/kubeconfig"; then
    fail "kind has a cluster named $cluster that local/up.sh did not create, or did not finish, so nothing was changed.
If you do not need it, remove it: kind delete cluster --name $cluster"
  fi
  echo "$config"
}

delete_cluster() {
  kind delete cluster --name "$cluster" --kubeconfig "$state/kubeconfig"
}

load_into_cluster() {
  kind load docker-image --name "$cluster" "$1"
}

# kind names the containers of the workers tea-shop-worker, tea-shop-worker2 and tea-shop-worker3.
container_of() {
  local number=${1#worker-}
  echo "$cluster-worker${number#1}"
}

# kindnet enforces NetworkPolicies only for Pods whose node has its host name, which a container's restart resets.
match_host_names() {
  local node
  for node in worker-1 worker-2 worker-3; do
    if [ "$(docker exec "$(container_of "$node")" hostname)" = "$node" ]; then continue; fi
    docker exec "$(container_of "$node")" hostname "$node"
    kubectl delete pods -n kube-system -l app=kindnet --field-selector "spec.nodeName=$node"
  done
}

# The nodes do not inherit Docker's mirrors of Docker Hub. containerd tries the hosts in this file before the registry.
# Source: https://github.com/containerd/containerd/blob/main/docs/hosts.md
copy_mirrors() {
  local directory=/etc/containerd/certs.d/docker.io mirrors mirror node
  mirrors=$(docker info --format '{{range .RegistryConfig.Mirrors}}{{.}} {{end}}') || return 0
  if [ -z "$mirrors" ]; then return; fi
  echo 'server = "https://registry-1.docker.io"' >"$scratch/hosts.toml"
  for mirror in $mirrors; do
    printf '[host."%s"]\ncapabilities = ["pull", "resolve"]\n' "${mirror%/}" >>"$scratch/hosts.toml"
  done
  for node in worker-1 worker-2 worker-3; do
    docker exec -i "$(container_of "$node")" sh -c "mkdir -p $directory && cat >$directory/hosts.toml" <"$scratch/hosts.toml"
  done
}

# A bad day can start a Pod on any worker, and a download would count against its time limit.
# A failure is only a warning, because the kubelet may have credentials that this command lacks.
pull_on_workers() {
  local node
  for node in worker-1 worker-2 worker-3; do
    if docker exec "$(container_of "$node")" crictl inspecti "$1" >/dev/null 2>&1; then continue; fi
    echo "Pulling $1 on $node"
    if ! docker exec "$(container_of "$node")" crictl pull "$1" >/dev/null; then
      echo "Warning: $node cannot pull $1. Check the name, and your mirror or proxy. A changed proxy needs a new cluster." >&2
      return
    fi
  done
}

# Usage: signal_program SIGNAL PROGRAM COUNT. Process 1 ignores these signals unless they come from outside its container.
signal_program() {
  local node ids id
  kubectl get pods -l "app=$2" -o jsonpath='{range .items[*]}{.spec.nodeName} {.status.containerStatuses[*].containerID}{"\n"}{end}' |
    sed -n "1,$3p" | while read -r node ids; do
    for id in $ids; do
      docker exec "$(container_of "$node")" ctr --namespace k8s.io tasks kill --signal "$1" "${id#*//}"
    done
  done
}

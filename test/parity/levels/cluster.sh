# shellcheck shell=bash
# The machines of incidents/cluster.sh, and what the levels need besides.
levels=$TOP/test/parity/levels
# shellcheck source=test/parity/incidents/cluster.sh
. "$TOP/test/parity/incidents/cluster.sh"
# shellcheck source=test/parity/levels/images.sh
. "$levels/images.sh"
# shellcheck source=test/parity/levels/observe.sh
. "$levels/observe.sh"

# The control plane of most levels is not a node, so its programs are plain processes.
start_control_plane() {
  start_machine control-plane 192.168.64.2
  ssh control-plane bash "$levels/control-plane.sh" || return
  mkdir ~/cp
  ssh control-plane cat /etc/kubernetes/super-admin.conf >"$KUBECONFIG"
  await "kubectl get --raw /readyz" || return
  apply "{apiVersion: v1, kind: Service, metadata: {name: kube-dns, namespace: kube-system}, spec: {clusterIP: 10.96.0.10, ports: [{port: 53, protocol: UDP}]}}
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: kube-dns, namespace: kube-system, labels: {kubernetes.io/service-name: kube-dns}},
  addressType: IPv4, ports: [{name: '', port: 53, protocol: UDP}], endpoints: [{addresses: [192.168.64.2]}]}"
}

# Lets a scenario delay the kube-proxy of the nodes that join afterwards.
lag_kube_proxy() {
  echo 0 >~/lag
  spawn inside control-plane node --no-warnings "$levels/lag.ts"
  proxy_port=6444
}

# A simulated node has every image, so a timed Pod must not wait for one.
pull() { kubectl run pull --image="$1" && running pull && kubectl delete pod pull --now; }

# join_node NAME SPEC
join_node() {
  apply "{apiVersion: v1, kind: Node, metadata: {name: $1}, spec: $2}" || return
  wait "${preparations[$1]}" || { cat ~/spawned.log; return 1; }
  ip -n control-plane route add "${pod_cidrs[$1]}" via "${addresses[$1]}" 2>/dev/null
  ssh "$1" bash "$levels/join.sh" "${addresses[$1]}" "${proxy_port:-6443}" <"$KUBECONFIG"
}

# Lets the next level begin with the same control plane, on new nodes.
remove_nodes() {
  local name
  for name in "${!pod_cidrs[@]}"; do
    power_off "$name"
    ip -n router link delete "v-$name"
    ip netns delete "$name"
    ip -n control-plane route flush "${pod_cidrs[$name]}"
    rm -r ~/"$name"{,-lib}
    unset "pod_cidrs[$name]" "addresses[$name]"
  done
  for name in router control-plane; do ip -n $name neighbor flush all; done
  kubectl delete nodes,deployments,statefulsets,replicasets,services,configmaps,pods,events --force --wait=false \
    --field-selector metadata.name!=kubernetes,metadata.name!=kube-root-ca.crt
}

await_nodes() {
  kubectl wait --for=condition=Ready nodes --all --timeout=120s &&
    await "kubectl get serviceaccount default && ! kubectl get nodes -o json | grep node.kubernetes.io/not-ready"
}

# Lets etcdctl call all members by default, or one by its name.
name_machines() {
  local name
  for name in "${!addresses[@]}"; do echo "${addresses[$name]} $name"; done | cat - /etc/hosts >~/hosts
  mount --bind ~/hosts /etc/hosts
  mkdir ~/bin
  # shellcheck disable=SC2016 # The real one refuses the flag beside the variable.
  printf '#!/bin/sh\ncase "$*" in *--endpoints*) unset ETCDCTL_ENDPOINTS ;; esac\nexec %s "$@"\n' "$(command -v etcdctl)" >~/bin/etcdctl
  chmod +x ~/bin/etcdctl
  PATH=~/bin:$PATH
}

# lead MEMBER makes it etcd's leader.
lead() {
  local leader
  await 'leader=$(etcd_leader); [ -n "$leader" ]' || return
  etcdctl --endpoints="$leader" move-leader "$(etcdctl member list | grep " $1," | cut -d, -f1)"
}

ingress_controller() {
  kubectl create clusterrolebinding ingress-controller --clusterrole=cluster-admin --serviceaccount=kube-system:default
  apply "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: workbook}, spec: {controller: traefik.io/ingress-controller}}
---
{apiVersion: v1, kind: Service, metadata: {name: ingress-controller, namespace: kube-system},
  spec: {type: LoadBalancer, selector: {app.kubernetes.io/name: ingress-controller}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: ingress-controller, namespace: kube-system, labels: {app.kubernetes.io/name: ingress-controller}},
  spec: {containers: [{name: traefik, image: 'traefik:3', readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1},
    args: [--entrypoints.web.address=:80, --providers.kubernetesingress.strictprefixmatching=true, --global.checknewversion=false]}]}}" && running -n kube-system ingress-controller
}

# Waits up to 30 s for what the simulation does at once: until each Pod has started, is gone or has a warning.
settle() { quietly await is_settled 30; return 0; }
is_settled() {
  local name node
  [ -e "$KUBECONFIG" ] || return 0
  if [ -n "${pod_cidrs["control-plane"]:-}" ] && ssh control-plane systemctl is-active kubelet; then
    for name in etcd kube-{apiserver,controller-manager,scheduler}; do
      [ "$(works ssh control-plane test -e "/etc/kubernetes/manifests/$name.yaml")" = "$(works runs "$name")" ] || return
    done
  fi
  kubectl get pods,events -o json --request-timeout=3s >~/objects.json || return 0
  for node in $(jq -r '[.items[] | select(.type == "Warning" and .reason != "FailedScheduling") | .involvedObject.uid] as $warned
    | .items[] | select(.kind == "Pod" and (.status.phase == "Pending" or .metadata.deletionTimestamp) and (.metadata.uid | IN($warned[]) | not))
    | .spec.nodeName // empty' ~/objects.json); do
    ! ssh "$node" systemctl is-active kubelet || return
  done
}

# A `sleep` of a level's set-up.
pause() { sleep "$1"; settle; }

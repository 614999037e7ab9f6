# shellcheck shell=bash
# A kubeadm cluster with the addresses and files of the simulated one, so that a cause's commands run unchanged.
# The sandbox's shell is the learner's laptop. A router joins it to the nodes' network, and is also the load balancer.
incidents=$TOP/test/parity/incidents
# shellcheck source=test/parity/incidents/images.sh
. "$incidents/images.sh"
laptop=198.18.0.2
declare -A addresses pod_cidrs preparations

network() {
  ip link delete lan
  ip netns attach top 1
  netns router
  switch router lan 192.168.64.1/24
  switch router outside 198.18.0.1/24
  ip -n router link add laptop type veth peer name eth0 netns top
  ip -n router link set laptop master outside up
  ip addr add $laptop/24 dev eth0
  ip link set eth0 up
  ip route add default via 198.18.0.1
  ip -n router route add blackhole default
  # The addresses and ports select a node. Policy 1 would use the sender's hash, which changes with each retransmission.
  inside router sysctl -qw net.ipv4.fib_multipath_hash_{policy=3,fields=0x37}
  inside router sysctl -qw net.ipv4.conf.{all,lan}.{send_redirects,rp_filter}=0 net.bridge.bridge-nf-call-iptables=0
  hostname laptop
}

# start_machine NAME ADDRESS: its root is an overlay in memory, so no command there changes this machine's files.
start_machine() {
  addresses[$1]=$2
  local subnet=${2%.*} link=lan
  [ "$subnet" = 192.168.64 ] || link=lan-${subnet##*.}
  ip -n router link show "$link" &>/dev/null || switch router "$link" "$subnet.1/24"
  host "$1" "$2/24" router "$link" "$subnet.1"
  create_cgroup "$1"
  (join_cgroup "$1"; exec ip netns exec "$1" unshare --uts --ipc --cgroup --pid --fork bash "$incidents/machine.sh" "$1" "$controllers") &
  local parent=$!
  disown
  await "[ -e /proc/\$(ps -o pid= --ppid $parent | xargs)/root/run/booted ]"
  machines[$1]=$(ps -o pid= --ppid $parent | xargs)
}

# Like the real one, it joins its arguments to a line for the machine's shell.
ssh() { (join_cgroup "$1"; exec nsenter -t "${machines[$1]}" -a env -u KUBECONFIG -C /root HOME=/root PATH="/usr/local/bin:$PATH" bash -c "${*:2}"); }

# start_node NAME ADDRESS POD-CIDR
start_node() {
  pod_cidrs[$1]=$3
  start_machine "$1" "$2"
  ssh "$1" bash "$incidents/node.sh" "$3" $laptop:5000 >>~/spawned.log 2>&1 &
  preparations[$1]=$!
}

# [FLAGS=…] start_etcd QUOTA-BYTES MEMBER… runs etcd on machines of its own, for the cluster and for etcdctl.
start_etcd() {
  local name peers=() clients=()
  for name in "${@:2}"; do
    peers+=("$name=https://${addresses[$name]}:2380")
    clients+=("http://${addresses[$name]}:2379")
  done
  for name in "${@:2}"; do
    echo "--name=$name --data-dir=/var/lib/etcd --quota-backend-bytes=$1 --peer-auto-tls ${FLAGS:-} --initial-cluster=$(joined "${peers[@]}")" \
      --{listen,initial-advertise}-peer-urls="https://${addresses[$name]}:2380" \
      --{listen,advertise}-client-urls="http://${addresses[$name]}:2379" | ssh "$name" 'cat >/run/etcd.flags'
    ssh "$name" systemctl start etcd
  done
  ETCDCTL_ENDPOINTS=$(joined "${clients[@]}")
  export ETCDCTL_ENDPOINTS
  await "etcdctl endpoint health"
}
joined() { local IFS=,; echo "$*"; }

route_pod_cidrs() {
  local name other
  for name in "${!pod_cidrs[@]}"; do
    for other in "${!pod_cidrs[@]}"; do
      [ "$name" = "$other" ] || ip -n "$name" route add "${pod_cidrs[$other]}" via "${addresses[$other]}"
    done
  done
}

start_cluster() {
  local name join
  route_pod_cidrs
  wait "${preparations["control-plane"]}" || { cat ~/spawned.log; return 1; }
  ssh control-plane bash "$incidents/init.sh" "${ETCDCTL_ENDPOINTS:-}" || return
  mkdir ~/cp
  ssh control-plane cat /etc/kubernetes/admin.conf >"$KUBECONFIG"
  # This release of CoreDNS does not know these options.
  kubectl -n kube-system get configmap coredns -o yaml | sed '/disable \(success\|denial\)/d' | kubectl replace -f -
  join=$(ssh control-plane kubeadm token create --print-join-command)
  for name in "${!pod_cidrs[@]}"; do
    [ "$name" != control-plane ] || continue
    apply "{apiVersion: v1, kind: Node, metadata: {name: $name}, spec: {podCIDR: ${pod_cidrs[$name]}}}"
    wait "${preparations[$name]}" || { cat ~/spawned.log; return 1; }
    ssh "$name" "$join --ignore-preflight-errors=all" &
  done
  kubectl wait --for=condition=Ready nodes --all --timeout=300s || return
  kubectl -n kube-system rollout status daemonset/kube-proxy --timeout=300s
}

# load_balancer ADDRESS [PORT] gives the address to the first Service of that type, and forwards each connection unchanged
# to a worker that passes the Service's health check, or else the one on PORT.
load_balancer() {
  local namespace name port=0 ip node hops
  while sleep 2; do
    if kubectl get services -A -o json --request-timeout=5s >~/services.json; then
      read -r namespace name port ip < <(jq -r 'first(.items[] | select(.spec.type == "LoadBalancer"))
        | "\(.metadata.namespace) \(.metadata.name) \(.spec.healthCheckNodePort // 0) \(.status.loadBalancer.ingress[0].ip // "")"' ~/services.json) || continue
      [ "$port" != 0 ] || port=${2:-0}
      [ -n "$ip" ] || k -n "$namespace" patch service "$name" --subresource=status -p "{\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\"$1\"}]}}}"
    fi
    hops=()
    for node in "${!pod_cidrs[@]}"; do
      [ "$node" != control-plane ] || continue
      if [ "$port" = 0 ] || curl -fsm 1 "${addresses[$node]}:$port/healthz"; then hops+=(nexthop via "${addresses[$node]}"); fi
    done
    if [ ${#hops[@]} = 0 ]; then ip -n router route replace blackhole "$1"; else ip -n router route replace "$1" "${hops[@]}"; fi
  done
}

# outside_host ADDRESS PORT: nginx behind the router, which responds with the client's address.
outside_host() {
  local name=outside-$((++outside_hosts))
  host $name "$1/32" router outside
  ip -n $name route add default via 198.18.0.1 dev eth0 onlink
  ip -n router route add "$1" dev outside
  web_server $name "listen $2; return 200 '\$remote_addr\n';"
}

# In a private network, the router knows the way back to each Pod.
route_replies() {
  local name
  ip -n router rule add iif outside lookup 100
  for name in "${!pod_cidrs[@]}"; do ip -n router route add "${pod_cidrs[$name]}" via "${addresses[$name]}" table 100; done
}

# public_address NODE ADDRESS: the router translates the node's address, as an internet gateway does.
public_address() {
  inside router iptables -t nat -A POSTROUTING -s "${addresses[$1]}" -o outside ! -d $laptop -j SNAT --to-source "$2"
}

# Lets the next cause begin on the same cluster.
remove_application() {
  local namespace
  for namespace in $(kubectl get namespaces -o name | grep -v '/kube-\|/default$'); do
    kubectl -n "${namespace#*/}" delete deployments,replicasets,pods --all --now --wait=false
    kubectl delete "$namespace" --timeout=180s || return
  done
}

versions() {
  echo "$(kubelet --version), $(etcd --version | head -1), $(containerd --version | cut -d' ' -f1,3), CNI plugins $(dpkg-query -Wf '${Version}' containernetworking-plugins), $(iptables -V), $(nginx -v 2>&1 | cut -d' ' -f3), Linux $(uname -r | cut -d- -f1)"
}

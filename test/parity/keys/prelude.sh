# The functions that recorded sessions use. sandbox.ts loads this file in new network, mount and PID namespaces.
[ $$ = 1 ] || { echo "prelude.sh runs only in the sandbox of sandbox.ts" >&2; exit 2; }
parity=$(dirname "${BASH_SOURCE[0]}")/..
mount -t tmpfs none /run || exit 1
hostname control-plane
ip link set lo up
# The API server needs an address and a default route. This one leads nowhere.
ip link add lan type bridge; ip addr add 192.168.64.2/24 dev lan; ip link set lan up; ip route add default via 192.168.64.254

quietly() { "$@" >/dev/null; }
# Prints whether a command succeeds.
works() { "$@" >/dev/null 2>&1 && echo yes || echo no; }
# named NAME=TEXT… replaces each text, such as an address, with its name.
named() { local pair script=; for pair in "$@"; do script+="s/\\b${pair#*=}\\b/${pair%%=*}/g;"; done; sed "$script"; }
spawn() { "$@" >>~/spawned.log 2>&1 & disown; }
# Repeats a command line until it succeeds, for at most $2 seconds.
await() {
  local end=$((SECONDS + ${2:-90}))
  until eval "$1" >/dev/null 2>&1; do [ $SECONDS -lt $end ] || { echo "timed out: $1"; return 1; }; sleep 1; done
}

## The control plane

control_plane() {
  # Otherwise every command would record that its connection was refused.
  hash kube-apiserver etcd || exit 1
  export CONTROLLER_MANAGER_FLAGS=--leader-elect=false SCHEDULER_FLAGS=--leader-elect=false KUBECONFIG=~/cp/admin.conf ETCDCTL_ENDPOINTS=127.0.0.1:6846
  quietly bash "$parity/control-plane.sh" ~/cp
  await "kubectl get serviceaccount default" 240
  echo "$(kube-apiserver --version), kubectl $(kubectl version --client | awk 'NR == 1 { print $3 }'), $(etcd --version | head -1)"
}
# The same with an audit log of writes, and with further flags for the API server.
audited_control_plane() {
  echo '{"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "omitStages": ["RequestReceived"], "rules": [{"level": "Metadata", "verbs": ["create", "update", "patch", "delete"]}]}' >~/audit.json
  APISERVER_FLAGS="--audit-policy-file=$HOME/audit.json --audit-log-path=audit.log $*" control_plane
}
# The successful writes since `mark` for which a jq condition holds: time, user, verb and resource.
mark() { marked=$(wc -l <~/cp/audit.log); }
audit() {
  tail -n +$((marked + 1)) ~/cp/audit.log | jq -rs "sort_by(.requestReceivedTimestamp)[] | select(.responseStatus.code < 300 and ($1))
    | [.requestReceivedTimestamp[11:26], (.user.username | sub(\"system:(serviceaccount:kube-system:)?\"; \"\")), .verb, (.objectRef | [.resource, .subresource // empty] | join(\"/\"))] | join(\" \")"
}
# Stand-in nodes, as in `nodes worker-1,worker-2`. Killing $kubelet silences them.
nodes() {
  spawn node "$parity/stand-in-kubelet.ts" "$KUBECONFIG" "$1"; kubelet=$!
  await "kubectl get node ${1//,/ } -o json | jq -e '[.items // [.] | .[].spec.taints // [] | .[] | select(.key | test(\"not-ready\"))] == []' && kubectl get node ${1//,/ }"
}
stop() { local pid; pid=$(<~/cp/"$1".pid); cp "/proc/$pid/cmdline" ~/cp/"$1".command; kill -9 "$pid"; sleep 1; }
# Starts a stopped component, with further flags.
start() { local name=$1 command; shift; mapfile -d '' command <~/cp/"$name".command; spawn env -C ~/cp "${command[@]}" "$@"; echo $! >~/cp/"$name".pid; }
# Removes the current namespace's workloads, and moves to a new namespace.
fresh() {
  kubectl delete deployments,replicasets,statefulsets,daemonsets,jobs,pods --all --force --wait=false >/dev/null 2>&1
  namespace=case-$((++cases))
  quietly kubectl create namespace $namespace; quietly kubectl config set-context --current --namespace=$namespace
  await "kubectl get serviceaccount default"
}

## Objects. Arguments in brackets are optional fields in YAML's flow style.

k() { quietly kubectl "$@"; }
apply() { printf -- '---\n%s\n' "$1" | kubectl apply "${@:2}" -f -; }
podspec() { echo "{containers: [{name: app, image: 'nginx:1.27', $2}], $1}"; }
# pod NAME [SPEC] [CONTAINER] [METADATA]
pod() { quietly apply "{apiVersion: v1, kind: Pod, metadata: {name: $1, $4}, spec: $(podspec "$2" "$3")}"; }
# workload KIND NAME [SPEC] [POD SPEC] [CONTAINER] [POD METADATA]
workload() {
  local template="{metadata: {labels: {app: $2}, $6}, spec: $(podspec "$4" "$5")}"
  quietly apply "{apiVersion: apps/v1, kind: $1, metadata: {name: $2}, spec: {selector: {matchLabels: {app: $2}}, template: $template, $3}}"
}
cpu() { echo "resources: {requests: {cpu: $1}}"; }
on() { echo "nodeSelector: {kubernetes.io/hostname: $1}"; }
# show WHAT PATH… prints these fields of each object.
show() { local what=$1; shift; kubectl get $what --no-headers -o custom-columns="$(printf 'C:%s\n' "$@" | paste -sd,)"; }
count() { kubectl get "$@" -o name | wc -l; }
ready() { await "[ \$(kubectl get pods $2 --no-headers | grep -c '1/1 *Running') = $1 ]"; }
# Writes the starting files of a lab into the current directory.
# The files of a retired lab come from the last commit that has them.
lab_files() { cp "$parity/../../labs/chapters/$1"/start/* . 2>/dev/null || git -C "$parity/../.." archive "0da00265:labs/retired/$1/start" | tar -x; }

## Linux networks

inside() { ip netns exec "$@"; }
netns() { ip netns add "$1"; inside "$1" sysctl -qw net.ipv6.conf.default.disable_ipv6=1; ip -n "$1" link set lo up; }
# host NAME ADDRESS/PREFIX OWNER BRIDGE [GATEWAY]: a namespace whose eth0 leads to a bridge in the namespace OWNER.
host() {
  netns "$1"; ip -n "$3" link add "v-$1" type veth peer name eth0 netns "$1"; ip -n "$3" link set "v-$1" master "$4" up
  ip -n "$1" addr add "$2" dev eth0; ip -n "$1" link set eth0 up
  [ -z "$5" ] || ip -n "$1" route add default via "$5"
}
# switch OWNER NAME [ADDRESS/PREFIX]: a bridge, which also routes if it has an address.
switch() {
  ip -n "$1" link add "$2" type bridge; ip -n "$1" link set "$2" up
  [ -z "$3" ] || { ip -n "$1" addr add "$3" dev "$2"; inside "$1" sysctl -qw net.ipv4.ip_forward=1; }
}
# An HTTP server on port 80 that responds with its name and the client's address.
serve() {
  spawn inside "$1" node -e "http.createServer((q, r) => r.end('$1 sees ' + q.socket.remoteAddress + '\n')).listen(80, '0.0.0.0')"
  await "inside $1 curl -s 127.0.0.1"
}
# web_server NAMESPACE DIRECTIVES: nginx with one server block.
web_server() {
  local file; file=$(mktemp -p ~)
  echo "daemon off; master_process off; pid $file.pid; events {} http { access_log off; $(printf "%s_temp_path $HOME; " client_body proxy fastcgi uwsgi scgi) server { $2 } }" >"$file"
  spawn ip netns exec "$1" nginx -e stderr -c "$file"; sleep 1
}
get() { inside "$1" curl -sS -m 4 "${@:2}"; }
pings() { inside "$1" ping -c 1 -W 2 "${@:2}" 2>&1 | grep -oE 'ttl=[0-9]+|[0-9]+ received|too long|unreachable' | xargs; }
# capture NAMESPACE 'TCPDUMP ARGUMENTS' COMMAND…
capture() {
  rm -f ~/tcpdump.log; ip netns exec "$1" tcpdump -lnt --immediate-mode -Z root $2 >~/capture 2>~/tcpdump.log & local pid=$!
  await "grep listening ~/tcpdump.log"; "${@:3}" >/dev/null 2>&1; sleep 1; kill $pid; wait $pid; cat ~/capture
}
# trace 'NAMESPACE…' COMMAND… lists where the first two packets of each TCP handshake pass an eth0: namespace, direction, source and destination.
trace() {
  local name pids=()
  for name in $1; do
    rm -f ~/"$name".err; ip netns exec "$name" tcpdump -lntt --immediate-mode -Z root -i any 'tcp[tcpflags] & tcp-syn != 0' >~/"$name".trace 2>~/"$name".err & pids+=($!)
    await "grep listening ~/$name.err"
  done
  "${@:2}" >/dev/null 2>&1; sleep 1; kill "${pids[@]}"; wait "${pids[@]}"
  for name in $1; do sed -E "s/\.[0-9]+(:| >)//g" ~/"$name".trace | awk -v name="$name" '$2 == "eth0" { print $1, name, tolower($3), $5, $6 }'; done | sort | cut -d' ' -f2-
}

. "$parity/keys/real-nodes.sh"

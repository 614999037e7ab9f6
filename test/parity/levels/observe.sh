# shellcheck shell=bash
# The observations that the files in plays/ use.

# ping_from PLACE ADDRESS, where a place is a machine or NAMESPACE/POD.
ping_from() {
  if [[ $1 = */* ]]; then kubectl exec -n "${1%/*}" "${1#*/}" -- ping -c 1 -W 2 "$2"; else ssh "$1" ping -c 1 -W 2 "$2"; fi | grep 'received'
  return "${PIPESTATUS[0]}"
}
address_of() { kubectl get pod -n "${1%/*}" "${1#*/}" -o 'jsonpath={.status.podIP}'; }

# ping_seen FROM TO INTERFACE prints the first packet of a ping between Pods on that interface of the destination's node.
ping_seen() {
  capture "$(show "pod/${2#*/}" .spec.nodeName)" "-i $3 icmp or udp port 8472" ping_from "$1" "$(address_of "$2")" | head -1 | cut -d, -f1
}
is_untranslated() { ping_seen "$1" "$2" cni0 | grep -F "IP $(address_of "$1") > $(address_of "$2"):"; }
is_not_tunneled() { ping_seen "$1" "$2" eth0 | grep ICMP; }

# runs PROGRAM [MACHINE]
runs() { ssh "${2:-control-plane}" pgrep -x "${1:0:15}" >/dev/null; }

warnings() { show "events --field-selector reason=$1" .message | tail -1; }

etcd_leader() { etcdctl endpoint status --command-timeout=1s 2>/dev/null | awk -F', ' '$5 == "true" { print $1 }'; }
etcd_running() { local name; for name in $(printf '%s\n' "${!machines[@]}" | sort); do ! runs etcd "$name" || echo "$name"; done | xargs; }
etcd_members() { etcdctl member list | awk -F', ' '{ print ($3 == "" ? $2 : $3) }' | sort | xargs; }
# The value of a key, and how often it has been written.
etcd_key() { etcdctl get "$1" -w json | jq -r '.kvs[0] | "\(.value | @base64d) in version \(.version)"'; }

# orders COUNT sends requests to `shop` over the connections that the ConfigMap `checkout` allows, and counts them by Pod.
orders() {
  local connections urls
  connections=$(kubectl get configmap checkout -o 'jsonpath={.data.connections}' --ignore-not-found)
  urls=$(printf 'shop/ %.0s' $(seq $(($1 / ${connections:-1}))))
  kubectl exec checkout -- sh -c "for n in \$(seq ${connections:-1}); do curl -fs --fail-early -m 5 $urls || echo Hostname: failed; done" |
    awk '/^Hostname/ { print $2 }' | sort | uniq -c | sed 's/^ *//'
}

# overlapping_orders COUNT starts a request every 0.6 s, and adds up the whole seconds that each Pod has worked.
overlapping_orders() {
  kubectl exec checkout -- sh -c "for n in \$(seq $1); do curl -s -m 5 -w %{time_total} shop/ | xargs & usleep 600000; done; wait" |
    awk '{ work[$(NF - 1)] += int($NF) } END { for (pod in work) print work[pod], pod }' | sort -k2
}

# scenario MOVES SECONDS writes the measures that `measured` conditions read.
scenario() { inside worker-1 node --no-warnings "$levels/scenario.ts" "$@" >~/measures.json; }

# shellcheck shell=bash
# Runs the encryption recipe of docs/book/secrets.mdx, and then its safe key rotation, on two real API servers that share an etcd.
#   bash test/parity/start-nodes.sh test/parity/encryption.sh [CHAPTER.mdx]
# It takes nine minutes, and fails as soon as one server cannot read a Secret that the other has written.
# kubeadm writes the manifests, but `ssh` and the kubelet are stand-ins, so the Pods' mounts are not tested.
chapter=$(cd "$TOP" && realpath -e "${1:-docs/book/secrets.mdx}") || exit 2
declare -A ports=([control-plane]=6843 [second]=6853)
fail() { echo "FAILED: $*"; exit 1; }

# Each node has its own /etc and home directory.
on_node() { exec unshare --mount bash -c "mount --bind /run/$1/etc /etc && cd /run/$1 && $2"; }
ssh() {
  local line=${*:2}
  (on_node "$1" "${line/localhost:6443/localhost:${ports[$1]}}") || return
  if [[ $line == *"phase control-plane"* ]]; then
    kill -9 "$(<"/run/$1/pid")"
    start_server "$1" "$(grep -o -- '--encryption.*' "/run/$1/etc/kubernetes/manifests/kube-apiserver.yaml" | xargs)"
  fi
}
start_server() {
  spawn on_node "$1" "cd ~/cp && exec $(xargs -0 <~/cp/kube-apiserver.command) --secure-port=${ports[$1]} $2"
  echo $! >"/run/$1/pid"
  command sleep 1
  request "$1" /readyz --retry 60 --retry-delay 1 --retry-all-errors >/dev/null 2>&1 || fail "$(tail -1 ~/spawned.log)"
}
request() {
  curl -sS --fail-with-body --cacert ~/cp/pki/ca.crt --cert ~/cp/pki/super-admin.certificate --key ~/cp/pki/super-admin.key \
    "https://127.0.0.1:${ports[$1]}$2" "${@:3}"
}

check_secrets() {
  local writer reader name secrets=/api/v1/namespaces/default/secrets
  for writer in "${!ports[@]}"; do
    request "$writer" $secrets/probe -X PATCH -H 'Content-Type: application/merge-patch+json' -d "{\"stringData\": {\"at\": \"$EPOCHREALTIME\"}}" >~/response ||
      fail "$writer cannot write: $(jq .message ~/response)"
    for reader in "${!ports[@]}"; do
      for name in probe db; do request "$reader" $secrets/$name >~/response || fail "$reader cannot read $name: $(jq .message ~/response)"; done
    done
  done
}
expect_key() {
  [ "$(etcdctl get /registry/secrets/ --prefix | grep -ac "k8s:enc:secretbox:v1:$1:")" = "$(count secrets -A)" ] || fail "a Secret is not encrypted with $1"
  echo "Both servers have read every Secret, and all are encrypted with $1."
}
run_lines() {
  local line
  while read -r -u 3 line; do
    echo "\$ $line"
    eval "$line" || fail "$line"
    check_secrets
  done 3<<<"$1"
}

control_plane
k create secret generic db --from-literal=password=marmalade
k create secret generic probe
quietly kubeadm init phase upload-config kubeadm --config ~/cp/kubeadm.yaml --kubeconfig "$KUBECONFIG"
for name in "${!ports[@]}"; do
  quietly apply "{apiVersion: v1, kind: Node, metadata: {name: $name, labels: {node-role.kubernetes.io/control-plane: ''}}}"
  install -D "$KUBECONFIG" "/run/$name/etc/kubernetes/admin.conf"
done
for name in kube-scheduler kube-controller-manager kube-apiserver; do stop $name; done
for name in "${!ports[@]}"; do start_server "$name"; done

# The chapter's scripts run in this shell, so that the Secrets are also checked while they wait.
sh() { bash -c "$(declare -p ports; declare -f); . ./$1" "$@"; }
sleep() { local end=$((SECONDS + $1)); while [ $SECONDS -lt $end ]; do check_secrets; command sleep 3; done; }
echo 'etcdctl "$@"' >etcd.sh
sed -n '/title="keys.yaml"/,/etcd.sh defrag/p' "$chapter" |
  awk -F '"' '/^```/ { file = /^```sh/ ? "recipe" : $2; next } file { print >file }'
run_lines "$(<recipe)"
expect_key spring

keys='.resources[0].providers[0].secretbox.keys'
reload='sh distribute.sh keys.yaml /etc/encryption/keys.yaml && sleep 70'
run_lines "yq -i '$keys += {\"name\": \"summer\", \"secret\": \"$(openssl rand -base64 32)\"}' keys.yaml && $reload
yq -i '$keys |= reverse' keys.yaml && $reload
kubectl get secrets -A -o json | kubectl replace -f -
yq -i 'del(${keys}[1], .resources[0].providers[1])' keys.yaml && $reload"
expect_key summer

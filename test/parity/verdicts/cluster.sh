# shellcheck shell=bash
# Three real nodes, laid out like the drill's, and a registry with the images that the answers name.
verdicts=$TOP/test/parity/verdicts

verdicts_cluster() {
  local name memory
  real_cluster 3
  pod_network
  for name in worker-{1..3}; do k label node "$name" "topology.kubernetes.io/zone=$name"; done
  # As in the drill, all nodes but one are 85% full.
  memory=$(awk '/MemTotal/ { printf "%dKi", $2 * 0.85 }' /proc/meminfo)
  for name in worker-{2,3}; do
    printf -- '---\n%s\n' "{apiVersion: v1, kind: Pod, metadata: {name: other-workloads, namespace: kube-system},
      spec: {containers: [{name: load, image: 'pause:1', resources: {requests: {cpu: $(($(nproc) * 850))m, memory: $memory}}}]}}" >~/"$name"/manifests/load.yaml
  done
  quietly apply "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: workbook}, spec: {controller: traefik.io/ingress-controller}}"
  await "running -n kube-system other-workloads-worker-{2,3}" 300
}

# Replaces the registry of real-nodes.sh.
registry() {
  write_images
  serve_images
}

# All images have the same layer, and differ in their entry point and variables.
write_images() {
  local layer drill='DRAIN_MODE=stop-listening DRAIN_SECONDS=0 HTTP_PATHS=/=200@100'
  mkdir -p ~/registry ~/rootfs/{bin,etc,tmp,var/log/nginx,var/lib/nginx}
  (cd ~/rootfs && write_programs)
  layer=$(tar -cC ~/rootfs . | blob application/vnd.oci.image.layer.v1.tar)
  image pause 'sleep 86400'
  image curl curl
  image nginx 'nginx -e stderr -c /etc/nginx.conf'
  image haproxy 'haproxy -W -db -n 100 -f /usr/local/etc/haproxy/haproxy.cfg'
  image http-echo web-app PORT=5678
  image hello-app web-app DRAIN_SECONDS=0
  image web-app web-app START_SECONDS=1
  image api-with-database web-app START_SECONDS=1
  image slow-starter web-app START_SECONDS=200
  image web web-app "START_SECONDS=10 $drill"
  image slow web-app "START_SECONDS=30 $drill"
  image broken web-app "START_SECONDS=86400 $drill"
}

serve_images() {
  web_server top "root $HOME/registry; listen 5000; default_type application/vnd.oci.image.manifest.v1+json;
    location ~ /(sha256:.*) { try_files /\$1 =404; } location ~ /([^/]+)/manifests/(.*) { try_files /\$1:\$2 /\$1 =404; }"
}

write_programs() {
  local name program
  for name in busybox nginx haproxy curl node; do
    program=$(realpath "$(command -v $name)")
    { echo "$program"; ldd "$program" | grep -o '/\S*'; } | xargs realpath -s | xargs cp --parents -Lt .
    ln -s "$program" bin/$name
  done
  for name in $(busybox --list); do [ -L "bin/$name" ] || ln -s busybox "bin/$name"; done
  printf 'root:x:0:0::/:/bin/sh\nnobody:x:65534:65534::/:/bin/sh\n' >etc/passwd
  printf 'root:x:0:\nnogroup:x:65534:\n' >etc/group
  echo 'daemon off; pid /tmp/pid; events {} http { access_log off; include /etc/nginx/conf.d/*.conf; }' >etc/nginx.conf
  node --no-warnings -p '"#!/bin/node\n" + require("module").stripTypeScriptTypes(fs.readFileSync(0, "utf8"))' <"$verdicts/web-app.ts" >bin/web-app
  chmod +x bin/web-app
}

# blob MEDIA-TYPE stores its input, and prints the descriptor.
blob() {
  local file digest
  file=$(mktemp -p ~)
  digest=sha256:$(tee "$file" | sha256sum | cut -c-64)
  echo "{\"mediaType\": \"$1\", \"digest\": \"$digest\", \"size\": $(stat -c %s "$file")}"
  mv "$file" ~/registry/"$digest"
}

# [STOP_SIGNAL=NAME] image NAME ENTRY-POINT [VARIABLES]
image() {
  jq --arg start "$2" --arg variables "PATH=/bin${3:+ $3}" --arg signal "${STOP_SIGNAL:-}" <<<"$layer" \
    '{architecture: "amd64", os: "linux", config: {Entrypoint: ($start / " "), Env: ($variables / " "), StopSignal: $signal}, rootfs: {type: "layers", diff_ids: [.digest]}}' |
    blob application/vnd.oci.image.config.v1+json | jq "{schemaVersion: 2, config: ., layers: [$layer]}" | tee ~/registry/"$1" | quietly blob manifest
}

# record_round NUMBER PATTERN runs the recorder on worker-3's network, and restarts worker-1 if it has lost power.
record_round() {
  # shellcheck disable=SC2154 # real-nodes.sh declares it.
  local victim=${machines["worker-1"]} status
  VICTIM_PID=$victim inside worker-3 node "$verdicts/record-round.ts" "$@"
  status=$?
  if [ ! -d "/proc/$victim" ]; then
    power_off worker-1 2>/dev/null
    ip link set v-worker-1 up
    boot worker-1
    k wait --for=condition=Ready nodes --all --timeout=180s
    await "[ \$(count pods -A) = 2 ]" 180
  fi
  return $status
}

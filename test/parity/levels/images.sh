# shellcheck shell=bash
# The images of incidents/images.sh, and stand-ins for those that only the levels name.

registry() {
  local kept
  kept=$TOP/.cache/real-nodes/images-$(cat "$verdicts"/{cluster.sh,web-app.ts} "$incidents/images.sh" "${BASH_SOURCE[0]}" "$TOP/engine/node/applications/images/bakery.ts" | cksum | cut -d' ' -f1)
  [ -d "$kept" ] || { write_images; write_more_images; write_level_images; mv -T ~/registry "$kept" || rm -r ~/registry; }
  ln -s "$kept" ~/registry
  serve_images
}

write_level_images() {
  local layer name
  layer=$(jq -c '.layers[0]' ~/registry/web-app)
  image web-app web-app 'START_SECONDS=1 CONTROL_PORT=9999 KNOWN_PATHS=/,/healthz,/livez,/ready'
  for name in 1.0 2.0; do image hello-app:$name web-app "DRAIN_SECONDS=0 VERSION=$name"; done
  # The others have no Node.js, so that a node pulls them quickly.
  (cd ~/rootfs && write_level_files)
  layer=$(tar -cC ~/rootfs . | blob application/vnd.oci.image.layer.v1.tar)
  image pause pause
  image busybox env
  image curl curl
  image haproxy 'haproxy -W -db -n 100 -f /usr/local/etc/haproxy/haproxy.cfg'
  # Like the real image, it has no `sleep` on its path.
  image whoami /bin/whoami-server PATH=/none
  STOP_SIGNAL=SIGQUIT image nginx start-nginx
  for name in bakery-shop baker; do image $name "sh /app/$name.sh"; done
  program_image traefik /bin/true
}

write_level_files() {
  rm ".$(readlink bin/node)"
  printf '#!/bin/sh\ntrap exit TERM INT\ntrap "" HUP\nwhile :; do sleep 9999 & wait; done\n' >bin/pause
  cat >bin/whoami-server <<'SCRIPT'
#!/bin/sh
PATH=/bin
echo "Starting up on port ${2:-80}"
echo "server { listen ${2:-80}; return 200 'Hostname: \$hostname\nIP: \$server_addr\nRemoteAddr: \$remote_addr:\$remote_port\n'; }" >/etc/nginx/conf.d/default.conf
exec start-nginx
SCRIPT
  # In Debian's BusyBox, `wget -T` crashes.
  rm bin/wget
  # shellcheck disable=SC2016
  printf '#!/bin/sh\n[ "$1" = -T ] || exec busybox wget "$@"\nseconds=$2\nshift 2\nexec timeout "$seconds" busybox wget "$@"\n' >bin/wget
  chmod +x bin/{pause,whoami-server,wget}
  # Debian's BusyBox has no pkill.
  cp /usr/bin/pkill bin
  ldd bin/pkill | grep -o '/\S*' | xargs cp --parents -Lt .
  mkdir app
  # The bakery's images are BusyBox with a script, which runs unchanged.
  node --no-warnings -e 'for (const { names, files } of require(process.argv[1]).bakeryImages) fs.writeFileSync(`app/${path.basename(names[0])}.sh`, files["/app/run.sh"])' \
    "$TOP/engine/node/applications/images/bakery.ts"
}

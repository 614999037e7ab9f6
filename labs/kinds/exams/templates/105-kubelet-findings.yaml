covers: { cks: setup/benchmark }
chapter: audit
variables:
  k: kubectl -n <<namespace>>
  config: /var/lib/kubelet/config.yaml
  flag: [--anonymous-auth=true, --read-only-port=10255]
  mode: ["666", "664"]
  status: curl -sSki -m 2
cluster: { kubeadm: true }
setUp:
  - <<k>> run <<app>> --image=nginx:1.27
  - 'ssh worker-1 "sed -i ''/anonymous:/{n;s/false/true/};s/mode: Webhook/mode: AlwaysAllow/'' <<config>>; echo ''readOnlyPort: 10255'' >> <<config>>"'
  - ssh worker-1 'echo KUBELET_EXTRA_ARGS=<<flag>> > /etc/default/kubelet; chmod <<mode>> <<config>>; systemctl restart kubelet'
  - sleep 12
durationSeconds: 10
checks:
  - id: anonymous
    points: 2
    conditions: [{ command: "<<status>> https://worker-1:10250/pods | head -1", matches: '^HTTP/\S+ 401' }]
  - id: authorized
    points: 2
    conditions:
      - command: '<<status>> -H "Authorization: Bearer $(<<k>> create token default)" https://worker-1:10250/pods | head -1'
        matches: '^HTTP/\S+ 403'
  - id: port
    conditions: [{ command: "ssh worker-1 curl -sS -m 2 localhost:10255/healthz", matches: Failed to connect }]
  - id: file
    conditions: [{ command: "ssh worker-1 stat -c %a:%U <<config>>", matches: "^[4-7]00:root$" }]
  - id: logs
    guard: true
    conditions: [{ command: <<k>> logs <<app>> --tail=1 }]
solution: |
  ssh worker-1
  cat /etc/default/kubelet
  echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet
  sed -i '/anonymous:/{n;s/true/false/};s/mode: AlwaysAllow/mode: Webhook/;/readOnlyPort/d' <<config>>
  chmod 600 <<config>>
  systemctl restart kubelet
  exit
right:
  port-zero: { replace: { /readOnlyPort/d: "s/Port: 10255/Port: 0/" } }
wrong:
  not-restarted: { replace: { systemctl restart kubelet: "" }, fails: anonymous }
  only-authenticated: { replace: { "s/mode: AlwaysAllow/mode: Webhook/;": "" }, fails: authorized }
  authority-removed: { replace: { /readOnlyPort/d: /readOnlyPort/d;/clientCAFile/d }, fails: logs }

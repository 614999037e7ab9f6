covers: { cks: system/footprint }
chapter: kubelet
variables:
  port: { from: 7100, to: 7900, step: 100 }
  names:
    - { unneeded: node-helper, needed: node-status }
    - { unneeded: node-status, needed: node-tools }
    - { unneeded: node-tools, needed: node-helper }
  manifests: /etc/kubernetes/manifests
  pod: kubectl run --image=hashicorp/http-echo:1.0 --overrides='{"spec":{"hostNetwork":true}}' --dry-run=client -o yaml
cluster: { kubeadm: true }
setUp:
  - <<pod>> <<names.unneeded>> -- -listen=:<<port>> -text=ok | ssh worker-1 'cat > <<manifests>>/<<names.unneeded>>.yaml'
  - <<pod>> <<names.needed>> -- -listen=:9100 -text=ok | ssh worker-1 'cat > <<manifests>>/<<names.needed>>.yaml'
  - sleep 25
durationSeconds: 30
checks:
  - id: found
    conditions: [{ command: cat /opt/answers/source.txt, matches: '^<<manifests>>/<<names.unneeded>>\.yaml$' }]
  - id: removed
    points: 3
    conditions:
      - { command: "ssh worker-1 curl -sS -m 2 localhost:<<port>>", matches: Failed to connect }
      - after: [ssh worker-1 reboot, sleep 40]
        command: ssh worker-1 curl -sS -m 2 localhost:<<port>>
        matches: Failed to connect
  - id: kept
    guard: true
    conditions:
      - { command: "ssh worker-1 curl -sS -m 2 localhost:9100", matches: ^ok$ }
      - { command: ssh worker-1 systemctl is-active kubelet }
solution: |
  ssh worker-1
  ss -ltnp
  grep -l <<port>> <<manifests>>/*
  rm <<manifests>>/<<names.unneeded>>.yaml
  exit
  echo <<manifests>>/<<names.unneeded>>.yaml > /opt/answers/source.txt
right:
  moved-away: { replace: { rm <<manifests>>/<<names.unneeded>>.yaml: mv <<manifests>>/<<names.unneeded>>.yaml /root } }
wrong:
  mirror-pod-deleted: { script: kubectl delete pod <<names.unneeded>>-worker-1, fails: removed }
  all-removed: { replace: { rm <<manifests>>/<<names.unneeded>>: rm <<manifests>>/* }, fails: kept }
  renamed-in-place:
    replace: { rm <<manifests>>/<<names.unneeded>>.yaml: "mv <<manifests>>/<<names.unneeded>>.yaml{,.bak}" }
    fails: removed

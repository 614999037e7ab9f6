schema: workbook.lab/v2
answer: commands
claims: [000-87]
level:
  series: cni
  number: 4
  section: when-addresses-run-out
  draws: run
  clicks:
    File: [{ when: isUp == true, command: ssh worker-1 rm /var/lib/cni/networks/pods/<<name>> }]
    NewPod: [{ command: "kubectl run web-<<name>> --image=nginx:alpine" }]
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all, taints: [{ key: dedicated, value: api, effect: NoSchedule }] }
setUp:
  - kubectl run api --image=nginx:alpine --overrides='{"spec":{"nodeName":"worker-2"}}'
  - |-
    ssh worker-1 'rm /etc/cni/net.d/*; cat > /etc/cni/net.d/pods.conflist' <<'EOF'
    {
      "cniVersion": "1.0.0",
      "name": "pods",
      "plugins": [{
        "type": "bridge",
        "isDefaultGateway": true,
        "ipam": { "type": "host-local", "subnet": "10.244.0.0/24", "rangeStart": "10.244.0.2", "rangeEnd": "10.244.0.5" }
      }]
    }
    EOF
  - for n in 1 2 3; do kubectl run web-$n --image=nginx:alpine; sleep 1; done
  - sleep 2
mayChange: anything
durationSeconds: 18

picture: { view: plugboard, client: api, show: [files], goal: duplicate }

checks:
  - id: duplicate
    conditions:
      - holds: cluster.pods.exists(a, has(a.status.podIP) && cluster.pods.filter(b, b.status.?podIP.orValue("") == a.status.podIP).size() > 1)

diagnoses:
  - checks: [duplicate]
    message: exhausted
    holds: cluster.pods.exists(p, has(p.spec.nodeName) && !has(p.status.podIP))
  - checks: [duplicate]
    message: in-turn
    command: kubectl get pods -o name | grep -vc api; ssh worker-1 ls /var/lib/cni/networks/pods | grep -c ^10
    matches: ^4\s+[0-3]$
  - checks: [duplicate]
    message: forgotten
    command: kubectl get pods -o name | grep -vc api; ssh worker-1 ls /var/lib/cni/networks/pods | grep -c ^10
    matches: ^3\s+[0-2]$
  - { checks: [duplicate], message: last-address, holds: size(cluster.pods) == 5 }

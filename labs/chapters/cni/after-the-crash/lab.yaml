schema: workbook.lab/v2
version: 4
answer: commands
claims: [000-55, 003-190]
level:
  series: cni
  number: 8
  section: when-addresses-run-out
  finale: true
  begin: { prompt: kubectl get nodes -o wide }
  example: |-
    kubectl describe KIND NAME
    ssh NODE crictl pods
    ssh NODE ip OBJECT VERB ARGUMENTS
    ssh NODE grep -r . DIRECTORY # /etc/cni, /var/lib/cni
  draws: run
cluster:
  nodes:
    - { name: worker-1, ip: 192.168.64.7, images: all }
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
  - ssh worker-1 'mkdir -p /var/lib/cni/networks/pods; printf "5d0c4f1b79d3b60ea45fc2172b8e90fdc81e7a300fb2946de6a1d85c03a7e18c\r\neth0" > /var/lib/cni/networks/pods/10.244.0.4'
  - for n in 1 2 3 4; do kubectl run web-$n --image=nginx:alpine; sleep 1; done
  - sleep 2
  - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.3
mustSurvive: [Pod default/web-1, Pod default/web-2, Pod default/web-3]
mayChange: [Pod default/web-4]
durationSeconds: 18

picture:
  view: plugboard
  client: api
  show: [routes, files, sandboxes]
  goals:
    - { kind: reply, pods: [web-1, web-2, web-3], check: replies }
    - { kind: start, pods: [web-4], check: starts }
  facts:
    moved: { source: nodes, value: 192.168.64.7, look: kubectl get nodes -o wide, hides: [address worker-1] }
    event: { source: [events, pods], value: no IP addresses available, look: kubectl describe pod web-4 }
    files:
      source: worker-1
      value: 5d0c4f1b79d3b*
      look: ssh worker-1 'cd /var/lib/cni/networks/pods; grep -v eth0 10.*'
      hides: [reservation]
    sandboxes: { source: worker-1, value: Ready web-1, look: ssh worker-1 crictl pods, hides: [sandbox] }

checks:
  - id: replies
    conditions:
      - { each: [web-1, web-2, web-3], ping: { from: default/api, to: default/<<id>> } }
      # The bridge has another address of the Pod CIDR.
      - { message: too-narrow, ping: { from: default/api, to: worker-1, address: 10.244.0.1 } }
      - message: too-wide
        each: [worker-1, worker-2]
        command: ssh <<id>> ip route get 10.245.0.1
        contains: "via 192.168.64.1 "
      - message: silent
        command: for ip in $(kubectl get pod web-4 -o jsonpath={.status.podIP}); do kubectl exec api -- ping -c 1 -W 1 $ip; done
  - id: starts
    conditions:
      - message: reserved
        each: [web-1, web-2, web-3]
        command: ssh worker-1 'grep -r "$(crictl pods -q --name <<id>>)" /var/lib/cni/networks/pods'
      - { object: pod/web-4, field: status.phase, equals: Running }
      - { message: moved, object: pod/web-4, field: spec.nodeName, equals: worker-1 }
      - { message: leaked, command: ssh worker-1 grep -rl 5d0c4f1b79d3b /var/lib/cni/networks/pods; true, matches: ^$ }

replies:
  harms: [reserved]

diagnoses:
  - checks: [replies]
    message: refused-route
    holds: last.stderr.matches("invalid gateway|address is expected")
  - { checks: [replies], message: refused, holds: 'last.stderr.matches("^(Error|RTNETLINK|Command line|Cannot find)")' }
  - checks: [replies]
    message: own-pods
    command: ssh worker-1 ip route get 10.244.0.2; ssh worker-2 ip route get 10.244.1.2
    contains: dev eth0
  - checks: [replies]
    message: old-address
    command: ssh worker-2 'ip route get 10.244.0.2; ping -c 1 -W 4 192.168.64.3'
    matches: (?s)via 192\.168\.64\.3 .* 0 received
  - checks: [replies]
    replaces: [replies]
    message: deleted
    holds: cluster.pods.filter(p, p.metadata.name.matches("^web-[123]$") && !has(p.metadata.deletionTimestamp)).size() < 3
  - { checks: [starts], replaces: [starts], message: gone, object: pod/web-4, absent: true }
  - { checks: [starts], replaces: [starts], message: no-address, object: pod/web-4, cel: "!has(object.status.podIP)" }

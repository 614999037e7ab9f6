schema: workbook.lab/v2
version: 2
answer: files
claims: [000-54, 000-87, 003-11]
level:
  series: cni
  number: 2
  section: read-the-configuration
  begin: { field: plugins.0.ipam.subnet }
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all, taints: [{ key: dedicated, value: api, effect: NoSchedule }] }
setUp:
  - kubectl run api --image=nginx:alpine --overrides='{"spec":{"nodeName":"worker-2"}}'
  - sleep 2
reducedCluster: true
simulatedOnly: own-nodes
editable: [pods.conflist]
apply:
  - jq empty pods.conflist
  - ssh worker-1 'cat > /etc/cni/net.d/05-pods.conflist' < pods.conflist
  - for n in 1 2 3 4; do kubectl run web-$n --image=nginx:alpine; sleep 1; done
durationSeconds: 2

picture:
  view: plugboard
  client: api
  show: [cidrs]
  checksOnly: true
  goals: [{ kind: reply, pods: [web-1, web-2, web-3, web-4] }]

checks:
  - id: addresses
    conditions:
      - holds: cluster.pods.filter(p, has(p.status.podIP)).size() > 1
      - { message: too-small, holds: "cluster.pods.all(p, has(p.status.podIP))" }
      - message: taken
        holds: cluster.pods.filter(p, p.status.podIP.startsWith("10.244.1.")).size() == 1
      - message: foreign
        holds: cluster.pods.filter(p, p.status.podIP.startsWith("10.244.0.")).size() == 4
      - message: partial
        command: kubectl exec web-1 -- ip -o address; jq -r '.. | objects | .rangeStart, .rangeEnd' pods.conflist
        cel: '!stdout.matches(r"inet \S+/(2[5-9]|3\d)") && stdout.findAll(r"(?m)^10\S+$").all(ip, ip.matches(r"\.([012]|25[45])$"))'
  - id: replies
    conditions:
      - { message: too-wide, command: ssh worker-1 ip route, cel: '!stdout.matches(r"/(1?\d|2[0-3]) dev cni0")' }
      - { each: [web-1, web-2, web-3, web-4], ping: { from: default/api, to: default/<<id>> } }
prerequisites: { replies: [addresses] }

diagnoses:
  - checks: [addresses]
    message: no-plugin
    holds: events.exists(e, e.reason == "FailedCreatePodSandBox" && e.facts.message.contains("failed to find plugin"))
  - checks: [addresses]
    replaces: [addresses]
    message: no-subnet
    holds: >-
      events.exists(e, e.reason == "FailedCreatePodSandBox" &&
      e.facts.message.matches("invalid CIDR|invalid range set|no IP ranges"))
  - checks: [addresses]
    message: wrong-type
    holds: events.exists(e, e.reason == "FailedCreatePodSandBox" && e.facts.message.contains("cannot unmarshal"))
  - checks: [replies]
    replaces: [replies]
    message: no-route
    command: ssh worker-1 ip -br link; kubectl exec web-4 -- ip route get 10.244.1.2
    matches: (?s)cni0.*unreachable

replies:
  harms: [taken, foreign]

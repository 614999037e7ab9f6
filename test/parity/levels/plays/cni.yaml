plug-it-in:
  wrong: only-the-cable
  after: ["veth=$(ssh worker-1 ip -o link show type veth | grep -o 'veth[0-9a-f]*')"]
  substitutions: [{ text: veth9b2c5659, with: $veth, because: The name is random. }]

four-at-once:
  wrong: other-node
  startsOver: [wrong, reference]

break-add-and-del:
  wrong: only-the-plugin
  undo: [ssh worker-1 'cp -n /usr/lib/cni/bridge /opt/cni/bin']
  checks:
    add: [{ command: warnings FailedCreatePodSandBox, contains: failed (add) }]
    del: [{ command: warnings FailedKillPod, contains: failed (delete) }]
  substitutions: [{ text: ">= 17", with: ">= 15", because: This release has 16 plugins. }]

stuck-creating:
  wrong: only-looks
  reads: { event: 'find plugin \W+calico' }

there-and-back:
  wrong: one-way

route-or-tunnel:
  wrong: routes-for-both
  checks:
    no-nat:
      - each: [web-1, web-2]
        command: ping_seen default/api default/<<id>> cni0
        cel: stdout == "" || stdout.startsWith("IP 10.244.1.2 >")

one-file-too-many:
  wrong: first-file
  startsOver: [reference]
  checks:
    unharmed:
      - command: show pods .status.podIP | grep -v none | sort | uniq -d
        cel: stdout == ""
      - each: [web-1, web-2, web-3]
        command: ssh worker-1 'grep -rl "$(crictl pods -q --name <<id>>)" /var/lib/cni/networks/pods'

after-the-crash:
  wrong: only-the-route

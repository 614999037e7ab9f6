call-the-baker:
  wrong: container-name
  undo: &delete [kubectl delete pod bakery --now]
  during: &start [settle, sleep 5]

pass-the-bread:
  wrong: same-path
  undo: *delete
  during: *start

burnt-loaf:
  wrong: restarts-both
  after: ["uid=$(show pod/bakery-0 .metadata.uid)"]
  seconds: 15
  checks:
    bread:
      - { command: kubectl exec bakery-0 -c shop -- wget -qO- localhost/bread, contains: fresh }
      - { command: '[ "$(show pod/bakery-0 .metadata.uid)" != "$uid" ] && echo a new Pod' }

move-back-in:
  wrong: tmp
  undo: *delete
  during: *start

wake-the-shop:
  wrong: hits-pause
  undo: *delete
  during:
    - settle
    - sleep 3
    - kubectl exec bakery -c shop -- sh -c 'echo "server { return 200 fresh; }" > /etc/nginx/conf.d/default.conf'
    - sleep 6

steal-the-address:
  wrong: only-restarts
  after: ["uid=$(show pod/bakery-0 .metadata.uid) address=$(address_of default/bakery-0)"]
  seconds: 20
  checks:
    holder: [{ printed: "net .*pause" }]
    address:
      - { command: 'echo "$address, then $(address_of default/bakery-0)"', matches: '^(\S+), then (?!\1$)\d' }
      - { command: '[ "$(show pod/bakery-0 .metadata.uid)" = "$uid" ] && echo the same Pod' }

room-for-a-sidecar:
  wrong: reads-the-log
  reads: { cpu: '\d Insufficient cpu' }

opening-day:
  wrong: container-name
  during: [settle, sleep 8]

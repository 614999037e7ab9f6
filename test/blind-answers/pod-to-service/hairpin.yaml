right:
  - says: Deletes the colleague's rule
    commands: |
      ssh worker-1 iptables -t nat -D POSTROUTING -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT
  - says: Moves the colleague's rule behind the masquerade rule of kube-proxy
    commands: |
      ssh worker-1 iptables -t nat -D POSTROUTING 1
      ssh worker-1 iptables -t nat -A POSTROUTING -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT
wrong:
  - says: Flushes the whole POSTROUTING chain instead of repairing the one rule
    commands: |
      ssh worker-1 iptables -t nat -F POSTROUTING
  - says: Masquerades all traffic between Pods, which hides every Pod's address, instead of repairing the rule
    commands: |
      ssh worker-1 iptables -t nat -I POSTROUTING 1 -s 10.244.0.0/16 -d 10.244.0.0/16 -j MASQUERADE
  - says: Points the Service at a new Pod instead of repairing worker-1
    commands: |
      kubectl run other --image=nginx:1.27 --labels=app=other
      kubectl patch service shop -p '{"spec":{"selector":{"app":"other"}}}'
      sleep 20

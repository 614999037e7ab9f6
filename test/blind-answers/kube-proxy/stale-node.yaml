right:
  - says: Labels worker-1 so that the DaemonSet runs there again
    commands: |
      kubectl label node worker-1 proxy=on
      sleep 20
  - says: Removes the extra node selector from the DaemonSet
    commands: |
      kubectl patch daemonset kube-proxy -n kube-system --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector/proxy"}]'
      sleep 60
wrong:
  - says: Runs kube-proxy on worker-1 only briefly, so its rules go stale again
    commands: |
      kubectl label node worker-1 proxy=on
      sleep 20
      kubectl label node worker-1 proxy-
      sleep 40
  - says: Moves the label to worker-1, which leaves worker-2 without kube-proxy
    commands: |
      kubectl label node worker-1 proxy=on
      kubectl label node worker-2 proxy-
      sleep 40
  - says: Hard-codes one Pod's address in a NAT rule instead of bringing kube-proxy back
    commands: |
      PORT=$(kubectl get service shop -o jsonpath='{.spec.ports[0].targetPort}')
      ssh worker-1 iptables -t nat -I PREROUTING -d 10.96.0.80 -p tcp --dport 80 -j DNAT --to-destination 10.244.1.2:$PORT
      ssh worker-1 iptables -t nat -I OUTPUT -d 10.96.0.80 -p tcp --dport 80 -j DNAT --to-destination 10.244.1.2:$PORT

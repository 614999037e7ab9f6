right:
  - says: Deletes the old Services, removes the node label and recreates shop without a class
    commands: |
      kubectl delete service beta summer-sale
      kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
      kubectl delete service shop
      grep -v loadBalancerClass shop.yaml | kubectl apply -f -
      sleep 120
  - says: Turns the old Services into ClusterIP and exposes shop again
    commands: |
      kubectl patch service beta -p '{"spec":{"type":"ClusterIP"}}'
      kubectl patch service summer-sale -p '{"spec":{"type":"ClusterIP"}}'
      kubectl label node worker-1 node.kubernetes.io/exclude-from-external-load-balancers-
      kubectl label node worker-2 node.kubernetes.io/exclude-from-external-load-balancers-
      kubectl delete service shop
      kubectl expose pod shop --type=LoadBalancer --port=80 --target-port=5678
      sleep 120
wrong:
  - says: Writes an address into the status of shop instead of repairing the Service
    commands: |
      kubectl delete service beta summer-sale
      kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
      sleep 120
      kubectl patch service shop --subresource=status --type=merge -p '{"status":{"loadBalancer":{"ingress":[{"ip":"203.0.113.11"}]}}}'
  - says: Leaves the nodes excluded, so the Services have addresses but do not respond
    commands: |
      kubectl delete service beta summer-sale
      kubectl delete service shop
      grep -v loadBalancerClass shop.yaml | kubectl apply -f -
      sleep 120
  - says: Recreates shop with the selector of menu, so it does not respond with its own name
    commands: |
      kubectl delete service beta summer-sale
      kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
      kubectl delete service shop
      kubectl expose pod menu --name=shop --type=LoadBalancer --port=80 --target-port=5678
      sleep 120

right:
  one-node:
    says: one node is enough
    edits:
      commands.sh: |
        -kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
        +kubectl label node worker-2 node.kubernetes.io/exclude-from-external-load-balancers-
  other-type-between:
    says: another type between, which drops the class
    commands:
      - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
      - kubectl delete service beta summer-sale
      - kubectl patch service shop -p '{"spec":{"type":"ClusterIP","loadBalancerClass":null}}'
      - kubectl patch service shop -p '{"spec":{"type":"LoadBalancer"}}'
  old-ones-inside:
    says: the old Services keep their names inside the cluster
    edits:
      commands.sh: |
        -kubectl delete service beta summer-sale
        +kubectl patch service beta -p '{"spec":{"type":"ClusterIP"}}'
        +kubectl patch service summer-sale -p '{"spec":{"type":"ClusterIP"}}'

wrong:
  selects-another-pod:
    says: recreates shop without its class, but with the selector of menu
    commands:
      - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
      - kubectl delete service beta summer-sale shop
      - kubectl expose pod menu --name=shop --type=LoadBalancer --port=80 --target-port=5678
    fails: shop
    message: menu
  nodes-left:
    says: leaves the nodes as they are
    edits:
      commands.sh: |
        -kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
    fails: menu
  no-room:
    says: keeps the old Services
    commands:
      - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
    fails: news
  class-left:
    says: leaves the class
    commands:
      - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
      - kubectl delete service beta summer-sale
    fails: shop
  by-hand:
    says: writes an address into the status
    commands:
      - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
      - kubectl patch service news --subresource=status -p '{"status":{"loadBalancer":{"ingress":[{"ip":"203.0.113.13"}]}}}'
    fails: news
    message: by-hand
  made-again:
    says: makes the Service again, as it was
    commands:
      - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
      - kubectl delete service news
      - kubectl apply -f news.yaml
    fails: news
    message: made-again
  node-port:
    says: makes it a node port
    commands:
      - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
      - kubectl delete service beta summer-sale
      - kubectl patch service shop -p '{"spec":{"type":"NodePort","loadBalancerClass":null}}'
    fails: shop

standard: []

harmless:
  other-order:
    says: in another order
    commands:
      - kubectl delete service shop
      - sed /loadBalancerClass/d shop.yaml | kubectl apply -f -
      - kubectl delete service beta summer-sale
      - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
  looked:
    says: with looks between
    edits:
      commands.sh: |
        -kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
        +kubectl get services
        +kubectl describe service news
         kubectl delete service beta summer-sale
        +kubectl get events
        +kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
  one-by-one:
    says: one Service after the other
    edits:
      commands.sh: |
        -kubectl delete service beta summer-sale
        +kubectl delete service beta
        +kubectl delete service summer-sale
  waited:
    says: with time between
    edits:
      commands.sh: |
        +sleep 20
         kubectl delete service beta summer-sale
        +sleep 20
  typing-error:
    says: with a typing error
    edits:
      commands.sh: |
        +kubectl delete service betta
         kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
  twice:
    says: applied twice
    edits:
      commands.sh: |
        +sed /loadBalancerClass/d shop.yaml | kubectl apply -f -
  annotated:
    says: a note beside
    edits:
      commands.sh: |
        +kubectl annotate service shop note=mine
  more-pods:
    says: another Pod beside
    edits:
      commands.sh: |
        +kubectl run tools --image=busybox -- sleep 1000

blind:
  right:
    - says: Deletes the old Services, removes the node label and recreates shop without a class
      commands:
        - kubectl delete service beta summer-sale
        - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
        - kubectl delete service shop
        - grep -v loadBalancerClass shop.yaml | kubectl apply -f -
        - sleep 120
    - says: Turns the old Services into ClusterIP and exposes shop again
      commands:
        - kubectl patch service beta -p '{"spec":{"type":"ClusterIP"}}'
        - kubectl patch service summer-sale -p '{"spec":{"type":"ClusterIP"}}'
        - kubectl label node worker-1 node.kubernetes.io/exclude-from-external-load-balancers-
        - kubectl label node worker-2 node.kubernetes.io/exclude-from-external-load-balancers-
        - kubectl delete service shop
        - kubectl expose pod shop --type=LoadBalancer --port=80 --target-port=5678
        - sleep 120
    - says: Frees two addresses, removes the node label and recreates shop without its class
      commands:
        - kubectl delete service beta summer-sale
        - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
        - kubectl delete service shop
        - grep -v loadBalancerClass shop.yaml | kubectl apply -f -
        - sleep 120
    - says: Turns the retired Services into ClusterIP Services, admits one node and clears the class by changing the type twice
      commands:
        - kubectl patch service beta -p '{"spec":{"type":"ClusterIP"}}'
        - kubectl patch service summer-sale -p '{"spec":{"type":"ClusterIP"}}'
        - kubectl label node worker-2 node.kubernetes.io/exclude-from-external-load-balancers-
        - kubectl patch service shop --type=merge -p '{"spec":{"type":"ClusterIP","loadBalancerClass":null}}'
        - kubectl patch service shop -p '{"spec":{"type":"LoadBalancer"}}'
        - sleep 120
  wrong:
    - says: Writes an address into the status of shop instead of repairing the Service
      commands:
        - kubectl delete service beta summer-sale
        - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
        - sleep 120
        - kubectl patch service shop --subresource=status --type=merge -p '{"status":{"loadBalancer":{"ingress":[{"ip":"203.0.113.11"}]}}}'
    - says: Leaves the nodes excluded, so the Services have addresses but do not respond
      commands:
        - kubectl delete service beta summer-sale
        - kubectl delete service shop
        - grep -v loadBalancerClass shop.yaml | kubectl apply -f -
        - sleep 120
    - says: Recreates shop with the selector of menu, so it does not respond with its own name
      commands:
        - kubectl delete service beta summer-sale
        - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
        - kubectl delete service shop
        - kubectl expose pod menu --name=shop --type=LoadBalancer --port=80 --target-port=5678
        - sleep 120
    - says: Gives shop the address of a node as an external IP, so its load balancer is still not provisioned
      commands:
        - kubectl delete service beta summer-sale
        - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
        - kubectl patch service shop -p '{"spec":{"externalIPs":["192.168.64.3"]}}'
        - sleep 120
    - says: Points beta at shop and copies its address into the status of shop, so the Service shop is not repaired
      commands:
        - kubectl delete service summer-sale
        - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
        - kubectl patch service beta -p '{"spec":{"selector":{"app":"shop"}}}'
        - kubectl patch service shop --subresource=status --type=merge -p '{"status":{"loadBalancer":{"ingress":[{"ip":"203.0.113.10"}]}}}'
        - sleep 120
    - says: Restricts news to a private source range, so it is not reachable from outside
      commands:
        - kubectl delete service beta summer-sale
        - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
        - kubectl delete service shop
        - grep -v loadBalancerClass shop.yaml | kubectl apply -f -
        - kubectl patch service news -p '{"spec":{"loadBalancerSourceRanges":["192.168.64.0/24"]}}'
        - sleep 120
    - says: Adds a NetworkPolicy that blocks one public network under a local traffic policy, although any client must be served
      commands:
        - kubectl delete service beta summer-sale
        - kubectl label nodes worker-1 worker-2 node.kubernetes.io/exclude-from-external-load-balancers-
        - grep -v loadBalancerClass shop.yaml > new.yaml
        - kubectl delete service shop
        - kubectl apply -f new.yaml
        - kubectl patch service menu -p '{"spec":{"externalTrafficPolicy":"Local"}}'
        - |-
          kubectl apply -f - <<'EOF'
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: { name: menu }
          spec:
            podSelector: { matchLabels: { app: menu } }
            ingress:
              - from: [{ ipBlock: { cidr: 0.0.0.0/0, except: [8.0.0.0/7] } }]
          EOF
        - sleep 120

survivors:
  swap:*: the three repairs may come in any order

redundant:
  menu: "the nodes hide the other faults: this check is the first step on the way, and earns points alone"

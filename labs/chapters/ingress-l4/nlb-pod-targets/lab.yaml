schema: workbook.lab/v2
version: 3
seed: 3407
answer: files
simulatedOnly: add-ons
cluster: { addOns: [aws-load-balancer-controller], loadBalancers: [], policies: enforced }
reducedCluster: everyday
editable: [game.yaml]
setUp:
  - kubectl run game -l app=game --image=nginx:1.27 --overrides='{"spec":{"nodeName":"worker-1"}}'
  - kubectl run neighbor --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-2"}}' -- sleep infinity
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: Service
    metadata:
      name: game
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
    spec:
      type: LoadBalancer
      loadBalancerClass: service.k8s.aws/nlb
      selector:
        app: game
      ports:
        - port: 80
          targetPort: 80
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: game
    spec:
      podSelector:
        matchLabels:
          app: game
      ingress:
        - from:
            - ipBlock:
                cidr: 192.168.64.0/24
          ports:
            - port: 80
    EOF
  - sleep 45
mayChange: [Service default/game, NetworkPolicy default/game]
durationSeconds: 60

picture: { view: nlb, service: game, pod: game, port: 80, neighbor: neighbor }

checks:
  - { id: direct, points: 2, code: true }
  - { id: client, points: 2, code: true }
  - { id: isolated, guard: true, critical: true, code: true }
  - { id: others, scope: true, critical: true }

replies:
  harms: [direct/selector]

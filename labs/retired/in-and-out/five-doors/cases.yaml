right:
  created:
    says: Services made without expose
    edits:
      commands.sh: |
        -kubectl expose deployment shop --name=inside --port=80
        +kubectl create service clusterip inside --tcp=80:80
        +kubectl set selector service inside app=shop
  own-port:
    says: a node port of one's own choice
    edits:
      commands.sh: |
        -kubectl expose deployment shop --name=nodes --port=80 --type=NodePort
        +kubectl create service nodeport nodes --tcp=80:80 --node-port=30080
        +kubectl set selector service nodes app=shop
  changed-type:
    says: the type changed afterwards
    edits:
      commands.sh: |
        -kubectl expose deployment shop --name=nodes --port=80 --type=NodePort
        +kubectl expose deployment shop --name=nodes --port=80
        +kubectl patch service nodes -p '{"spec":{"type":"NodePort"}}'

wrong:
  routed:
    says: the office reaches a ClusterIP
    answers: { reach/cluster-ip: [pod, node, office] }
    fails: reach
    message: reach/cluster-ip
  public-port:
    says: a NodePort is public
    answers: { reach/node-port: [pod, node, office, internet] }
    fails: reach
    message: reach/node-port
  shared-forward:
    says: everybody uses the forwarded port
    answers: { reach/forward: [pod, office] }
    fails: reach
  no-inside:
    says: forgets the ClusterIP
    edits:
      commands.sh: |
        -kubectl expose deployment shop --name=inside --port=80
    fails: cluster-ip
  no-type:
    says: forgets the type of nodes
    edits:
      commands.sh: |
        -kubectl expose deployment shop --name=nodes --port=80 --type=NodePort
        +kubectl expose deployment shop --name=nodes --port=80
    fails: node-port
  no-balancer:
    says: a NodePort in place of the balancer
    edits:
      commands.sh: |
        -kubectl expose deployment shop --name=balancer --port=80 --type=LoadBalancer
        +kubectl expose deployment shop --name=balancer --port=80 --type=NodePort
    fails: balancer
  no-class:
    says: an Ingress without a class
    edits:
      commands.sh: |
        -kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
        +kubectl create ingress names --rule='shop.example/*=inside:80'
    fails: ingress
  exact-path:
    says: an Ingress for another path
    edits:
      commands.sh: |
        -kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
        +kubectl create ingress names --class=workbook --rule='shop.example/shop=inside:80'
    fails: ingress

standard: []

harmless:
  ingress-first:
    says: the Ingress before its Service
    commands:
      - kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
      - kubectl expose deployment shop --name=inside --port=80
      - kubectl expose deployment shop --name=nodes --port=80 --type=NodePort
      - kubectl expose deployment shop --name=balancer --port=80 --type=LoadBalancer
  other-order:
    says: the balancer first
    commands:
      - kubectl expose deployment shop --name=balancer --port=80 --type=LoadBalancer
      - kubectl expose deployment shop --name=nodes --port=80 --type=NodePort
      - kubectl expose deployment shop --name=inside --port=80
      - kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
  looked:
    says: with looks between
    commands:
      - kubectl expose deployment shop --name=inside --port=80
      - kubectl get services
      - kubectl expose deployment shop --name=nodes --port=80 --type=NodePort
      - kubectl expose deployment shop --name=balancer --port=80 --type=LoadBalancer
      - kubectl get ingressclasses
      - kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
  typing-error:
    says: with a typing error
    edits:
      commands.sh: |
        +kubectl expose deploy
         kubectl expose deployment shop --name=inside --port=80
  short-names:
    says: deploy in place of deployment
    commands:
      - kubectl expose deploy shop --name=inside --port=80
      - kubectl expose deploy shop --name=nodes --port=80 --type=NodePort
      - kubectl expose deployment shop --name=balancer --port=80 --type=LoadBalancer
      - kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
  two-copies:
    says: two Pods of the shop
    edits:
      commands.sh: |
        +kubectl scale deployment shop --replicas=2
  waited:
    says: with time between
    commands:
      - kubectl expose deployment shop --name=inside --port=80
      - sleep 10
      - kubectl expose deployment shop --name=nodes --port=80 --type=NodePort
      - kubectl expose deployment shop --name=balancer --port=80 --type=LoadBalancer
      - sleep 5
      - kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
  annotated:
    says: a note beside
    edits:
      commands.sh: |
        +kubectl annotate service inside note=mine

blind:
  right:
    - says: Creates the objects with kubectl expose and kubectl create ingress
      edits:
        commands.sh: |
          +sleep 30
    - says: Applies manifests with named ports and a fixed node port
      commands:
        - |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Service
          metadata: { name: inside }
          spec:
            type: ClusterIP
            selector: { app: shop }
            ports: [{ name: http, port: 80 }]
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: nodes }
          spec:
            type: NodePort
            selector: { app: shop }
            ports: [{ name: http, port: 80, nodePort: 30123 }]
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: balancer }
          spec:
            type: LoadBalancer
            selector: { app: shop }
            ports: [{ name: http, port: 80 }]
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: names
          spec:
            ingressClassName: workbook
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: inside, port: { name: http } } } }
          EOF
        - sleep 30
    - says: Applies manifests with named ports, a fixed node port and local traffic policy
      commands:
        - |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Service
          metadata: { name: inside }
          spec:
            selector: { app: shop }
            ports: [{ name: http, port: 80 }]
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: nodes }
          spec:
            type: NodePort
            selector: { app: shop }
            ports: [{ name: http, port: 80, nodePort: 31234 }]
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: balancer }
          spec:
            type: LoadBalancer
            externalTrafficPolicy: Local
            selector: { app: shop }
            ports: [{ name: http, port: 80 }]
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata: { name: names }
          spec:
            ingressClassName: workbook
            rules:
              - host: shop.example
                http:
                  paths: [{ path: /, pathType: ImplementationSpecific, backend: { service: { name: inside, port: { name: http } } } }]
          EOF
        - sleep 30
  wrong:
    - says: Sends the Ingress to nodes instead of inside
      edits:
        commands.sh: |
          -kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
          +kubectl create ingress names --class=workbook --rule='shop.example/*=nodes:80'
          +sleep 30
    - says: Writes a rule for every host instead of shop.example
      edits:
        commands.sh: |
          -kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
          +kubectl create ingress names --class=workbook --rule='/*=inside:80'
          +sleep 30
    - says: Makes nodes a LoadBalancer Service instead of a NodePort Service
      edits:
        commands.sh: |
          -kubectl expose deployment shop --name=nodes --port=80 --type=NodePort
          +kubectl expose deployment shop --name=nodes --port=80 --type=LoadBalancer
          @@
          +sleep 30
    - says: Matches only the exact path /, so other requests for shop.example do not reach inside
      commands:
        - kubectl expose deployment shop --port=80 --name=inside --type=ClusterIP
        - kubectl expose deployment shop --port=80 --name=nodes --type=NodePort
        - kubectl expose deployment shop --port=80 --name=balancer --type=LoadBalancer
        - kubectl create ingress names --class=workbook --rule='shop.example/=inside:80'
        - sleep 30
    - says: Publishes the Service nodes on port 8080 instead of port 80
      commands:
        - kubectl expose deployment shop --port=80 --name=inside --type=ClusterIP
        - kubectl expose deployment shop --port=8080 --target-port=80 --name=nodes --type=NodePort
        - kubectl expose deployment shop --port=80 --name=balancer --type=LoadBalancer
        - kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
        - sleep 30
    - says: Sends shop.example to nodes and names inside only for another host
      commands:
        - kubectl expose deployment shop --port=80 --name=inside --type=ClusterIP
        - kubectl expose deployment shop --port=80 --name=nodes --type=NodePort
        - kubectl expose deployment shop --port=80 --name=balancer --type=LoadBalancer
        - kubectl create ingress names --class=workbook --rule='www.example/*=inside:80' --rule='shop.example/*=nodes:80'
        - sleep 30
    - says: Selects the current ReplicaSet by its hash, so the Service stops exposing the Deployment after a rollout
      commands:
        - kubectl expose deployment shop --name=inside --type=ClusterIP --port=80
        - kubectl expose $(kubectl get rs -l app=shop -o name) --name=nodes --type=NodePort --port=80
        - kubectl expose deployment shop --name=balancer --type=LoadBalancer --port=80
        - kubectl create ingress names --class=workbook --rule="shop.example/*=inside:80"
        - sleep 60

survivors:
  swap:*: the doors can be built in any order
  twice:*: the second time kubectl says that it is there already

redundant:
  cluster-ip: "the Ingress leads to the same Service and fails with it: this check says which of the two it was"
evidence:
  reach:
    source:
      [
        "kubectl explain service.spec.type",
        "https://github.com/kubernetes/website/blob/0189ae0f6bf2/content/en/docs/concepts/services-networking/ingress.md",
      ]

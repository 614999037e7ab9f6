right:
  rows-reversed:
    says: the last row first
    answers:
      names:
        shop: { record: public, opens: yes }
        play: { record: node, opens: no }
        pay: { record: cluster-ip, opens: no }
  columns-reversed:
    says: the last column first
    answers:
      names/pay: { opens: no, record: cluster-ip }
      names/play: { opens: no, record: node }
      names/shop: { opens: yes, record: public }
  capitals-in-cells:
    says: capital letters in the cells
    answers:
      names:
        pay: { record: CLUSTER-IP, opens: NO }
        play: { record: NODE, opens: NO }
        shop: { record: PUBLIC, opens: YES }
  all-three:
    says: play gets an address as well
    edits:
      services.yaml: |
        -  type: NodePort
        +  type: LoadBalancer
  one-more-name:
    says: a second name
    edits:
      services.yaml: |
        -    external-dns.alpha.kubernetes.io/hostname: pay.example
        +    external-dns.alpha.kubernetes.io/hostname: pay.example,buy.example

wrong:
  names-pay-record-none: { says: "pay/record: none", answers: { names/pay/record: none }, fails: record }
  names-play-record-public:
    says: "play/record: public"
    answers: { names/play/record: public }
    fails: record
  names-pay-opens-yes:
    says: "pay/opens: yes"
    answers: { names/pay/opens: yes }
    fails: opens
    message: opens/a-name-is-a-door
  names-play-opens-yes:
    says: "play/opens: yes"
    answers: { names/play/opens: yes }
    fails: opens
    message: opens/a-name-is-a-door
  names-shop-opens-no: { says: "shop/opens: no", answers: { names/shop/opens: no }, fails: opens }
  untouched: { says: nothing is repaired, from: start, fails: pay }
  node-port:
    says: a port on every node
    edits:
      services.yaml: |
        -  type: LoadBalancer
        +  type: NodePort
           selector: { app: pay }
    fails: pay
  name-for-shop:
    says: the name is given to shop
    from: start
    edits:
      services.yaml: |
        -    external-dns.alpha.kubernetes.io/hostname: pay.example
        +    external-dns.alpha.kubernetes.io/hostname: old.example
        @@
        -    external-dns.alpha.kubernetes.io/hostname: shop.example
        +    external-dns.alpha.kubernetes.io/hostname: shop.example,pay.example
    fails: pay
    message: pay/other
  play-closed:
    says: play loses its port
    edits:
      services.yaml: |
        -  type: NodePort
        +  type: ClusterIP
           selector: { app: play }
        -  ports: [{ port: 80, targetPort: 9376, nodePort: 30080 }]
        +  ports: [{ port: 80, targetPort: 9376 }]
    fails: play
  shop-closed:
    says: shop loses its address
    edits:
      services.yaml: |
        -  type: LoadBalancer
        +  type: ClusterIP
           selector: { app: shop }
    fails: shop

standard: [manifest]

harmless:
  applied-twice:
    says: the same command twice
    commands: [kubectl apply -f services.yaml, kubectl apply -f services.yaml]
  server-side:
    says: a server-side apply
    commands:
      - kubectl apply --server-side -f services.yaml

blind:
  right:
    - { says: Makes pay a LoadBalancer Service }
    - says: Moves the name to a second Service of type LoadBalancer for pay
      from: start
      edits:
        services.yaml: |
          -  annotations:
          -    external-dns.alpha.kubernetes.io/hostname: pay.example
          @@
          +---
          +apiVersion: v1
          +kind: Service
          +metadata:
          +  name: pay-public
          +  annotations:
          +    external-dns.alpha.kubernetes.io/hostname: pay.example
          +spec:
          +  type: LoadBalancer
          +  selector: { app: pay }
          +  ports: [{ port: 80, targetPort: 9376 }]
    - says: Changes pay to a LoadBalancer Service
    - says: Keeps pay internal and moves its name to a new LoadBalancer Service
      from: start
      edits:
        services.yaml: |
          -  annotations:
          -    external-dns.alpha.kubernetes.io/hostname: pay.example
          @@
          +---
          +apiVersion: v1
          +kind: Service
          +metadata:
          +  name: pay-public
          +  annotations:
          +    external-dns.alpha.kubernetes.io/hostname: pay.example
          +spec:
          +  type: LoadBalancer
          +  selector: { app: pay }
          +  ports: [{ name: http, port: 80, targetPort: 9376 }]
  wrong:
    - says: Publishes pay.example for the Service shop, so the name does not reach pay
      from: start
      edits:
        services.yaml: |
          -  annotations:
          -    external-dns.alpha.kubernetes.io/hostname: pay.example
          @@
          -    external-dns.alpha.kubernetes.io/hostname: shop.example
          +    external-dns.alpha.kubernetes.io/hostname: shop.example,pay.example
    - says: Changes the node port of play, which must stay 30080
      edits:
        services.yaml: |
          -  ports: [{ port: 80, targetPort: 9376, nodePort: 30080 }]
          +  ports: [{ port: 80, targetPort: 9376, nodePort: 30081 }]
    - says: Turns shop into a ClusterIP Service, although it must stay reachable
      edits:
        services.yaml: |
          -  type: LoadBalancer
          +  type: ClusterIP
             selector: { app: shop }
    - says: Publishes pay.example on the load balancer of shop, so the name reaches the wrong application
      from: start
      edits:
        services.yaml: |
          -  annotations:
          -    external-dns.alpha.kubernetes.io/hostname: pay.example
          @@
          -    external-dns.alpha.kubernetes.io/hostname: shop.example
          +    external-dns.alpha.kubernetes.io/hostname: shop.example,pay.example
    - says: Gives node port 30080 of play to a UDP port, so play no longer responds there
      edits:
        services.yaml: |
          -  ports: [{ port: 80, targetPort: 9376, nodePort: 30080 }]
          +  ports: [{ port: 80, targetPort: 9376, nodePort: 30080, protocol: UDP }]
    - says: Points the Service shop at the Pod pay, so shop is no longer reachable
      edits:
        services.yaml: |
          -  selector: { app: shop }
          +  selector: { app: pay }

survivors:
  document:*: who takes a Service out of the file does not delete it
  port:services.yaml#1.spec.ports.0.port: everybody comes to play by its node port
  broad:*: a Service that loses its selector keeps the endpoints that it has
evidence:
  names: { source: "https://github.com/kubernetes-sigs/external-dns/blob/037805302069/docs/sources/service.md" }

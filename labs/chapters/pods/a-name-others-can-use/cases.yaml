right:
  stateful-set:
    says: a StatefulSet, which names its Pods so by itself
    edits:
      web.yaml: |
        -apiVersion: v1
        -kind: Pod
        +apiVersion: apps/v1
        +kind: StatefulSet
         metadata:
        -  name: web-0
        -  labels: { app: web }
        +  name: web
         spec:
        -  hostname: web-0
        -  subdomain: web
        -  terminationGracePeriodSeconds: 1
        -  containers:
        -    - name: web
        -      image: workbook.example/web-app:1.0
        +  serviceName: web
        +  replicas: 1
        +  selector:
        +    matchLabels: { app: web }
        +  template:
        +    metadata:
        +      labels: { app: web }
        +    spec:
        +      terminationGracePeriodSeconds: 1
        +      containers:
        +        - name: web
        +          image: workbook.example/web-app:1.0
  not-ready-too:
    says: with addresses that are not ready
    edits:
      web.yaml: |
        @@
           clusterIP: None
        +  publishNotReadyAddresses: true
  no-ports:
    says: a headless Service without ports
    edits:
      web.yaml: |
        -  ports:
        -    - port: 8080

wrong:
  with-an-address:
    says: a Service with an address of its own, whose Pods CoreDNS names as well
    edits:
      web.yaml: |
        -  clusterIP: None
    fails: has-a-record
    message: not-headless
  pod-name: { says: the Pod's name is enough, from: start, fails: has-a-record }
  service-of-that-name:
    says: a Service called web-0
    edits:
      web.yaml: |
        -  name: web
        +  name: web-0
         spec:
        -  clusterIP: None
        @@
        -  hostname: web-0
        -  subdomain: web
    fails: has-a-record
  no-hostname:
    says: a Service with an address of its own, and no hostname
    edits:
      web.yaml: |
        -  clusterIP: None
        @@
        -  hostname: web-0
        -  subdomain: web
    fails: has-a-record
    message: virtual-address
  no-subdomain:
    says: headless, and nothing in the Pod
    edits:
      web.yaml: |
        -  hostname: web-0
        -  subdomain: web
    fails: has-a-record
    message: no-subdomain
  other-subdomain:
    says: a subdomain that is not the Service's name
    edits:
      web.yaml: |
        -  subdomain: web
        +  subdomain: site
    fails: has-a-record
    message: no-subdomain
  other-hostname:
    says: another hostname
    edits:
      web.yaml: |
        -  hostname: web-0
        +  hostname: first
    fails: has-a-record
    message: no-subdomain
  no-selector:
    says: a Service that selects nothing
    edits:
      web.yaml: |
        -  selector: { app: web }
    fails: has-a-record
    message: no-subdomain
  all-resolve:
    says: every Pod can use the name
    answers: { resolves: all-pods }
    fails: predict-resolves
    message: predict-resolves/all-pods
  node-resolves:
    says: Pods of the node can use it
    answers: { resolves: same-node }
    fails: predict-resolves
    message: predict-resolves/same-node
  service-is-pod:
    says: a Service's name gives the Pod
    answers: { service-gives: pod-ip }
    fails: predict-service
    message: predict-service/pod-ip

standard: [apply-commands]

harmless:
  comment:
    says: a comment
    edits:
      web.yaml: |
        +# My answer
         apiVersion: v1
         kind: Service
  document-marks:
    says: marks around the document
    edits:
      web.yaml: |
        +---
         apiVersion: v1
         kind: Service
        @@
        +...
  other-object:
    says: a ConfigMap in the same file
    edits:
      web.yaml: |
        +---
        +apiVersion: v1
        +kind: ConfigMap
        +metadata: { name: notes }
        +data: { a: b }
  other-namespace:
    says: an object in another namespace
    edits:
      web.yaml: |
        +---
        +apiVersion: v1
        +kind: ConfigMap
        +metadata: { name: notes, namespace: kube-public }
        +data: { a: b }
  quoted:
    says: the API version in quotes
    edits:
      web.yaml: |
        -apiVersion: v1
        +apiVersion: "v1"
         kind: Service
  labels:
    says: one more label
    edits:
      web.yaml: |
        -  labels: { app: web }
        +  labels: { app: web, tier: front }
  fields-reversed:
    says: the two fields in another order
    edits:
      web.yaml: |
        -  hostname: web-0
           subdomain: web
        +  hostname: web-0

blind:
  right:
    - says: Adds a headless Service and sets hostname and subdomain
      from: start
      edits:
        web.yaml: |
          @@
           spec:
          +  hostname: web-0
          +  subdomain: web
          @@
          +---
          +apiVersion: v1
          +kind: Service
          +metadata:
          +  name: web
          +spec:
          +  clusterIP: None
          +  selector: { app: web }
          +  ports:
          +    - port: 8080
    - says: Puts first a headless Service with its own selector and a named port that also publishes unready Pods
      edits:
        web.yaml: |
          -  selector: { app: web }
          +  selector: { dns: stable }
             ports:
          -    - port: 8080
          +    - { name: http, port: 80, targetPort: 8080 }
          +  publishNotReadyAddresses: true
          @@
          -  labels: { app: web }
          +  labels: { app: web, dns: stable }
    - says: Sets hostname and subdomain and adds a headless Service
      from: start
      edits:
        web.yaml: |
          -  labels: { app: web }
          +  labels:
          +    app: web
          @@
          -    - name: web
          -      image: workbook.example/web-app:1.0
          +  - name: web
          +    image: workbook.example/web-app:1.0
          +  hostname: web-0
          +  subdomain: web
          +---
          +apiVersion: v1
          +kind: Service
          +metadata:
          +  name: web
          +spec:
          +  clusterIP: None
          +  selector:
          +    app: web
          +  ports:
          +  - port: 8080
    - says: Uses other labels and a headless Service without ports that publishes unready addresses
      edits:
        web.yaml: |
          -  selector: { app: web }
          -  ports:
          -    - port: 8080
          +  publishNotReadyAddresses: true
          +  selector:
          +    app.kubernetes.io/name: site
          @@
          -  labels: { app: web }
          +  labels:
          +    app.kubernetes.io/name: site
           spec:
          -  hostname: web-0
          -  subdomain: web
          @@
          -    - name: web
          -      image: workbook.example/web-app:1.0
          +  - name: web
          +    image: workbook.example/web-app:1.0
          +  hostname: web-0
          +  subdomain: web
  wrong:
    - says: Relies on the hosts file of the Pod without a Service, although other Pods must resolve the name
      from: start
      edits:
        web.yaml: |
          @@
           spec:
          +  hostname: web-0
          +  subdomain: web
    - says: Sets the subdomain without a hostname, so the name of the Pod does not resolve
      from: start
      edits:
        web.yaml: |
          @@
           spec:
          +  subdomain: web
          @@
          +---
          +apiVersion: v1
          +kind: Service
          +metadata:
          +  name: web
          +spec:
          +  clusterIP: None
          +  selector: { app: web }
          +  ports:
          +    - port: 8080
    - says: Renames the Pod and keeps only the hostname, although the Pod must keep its name
      from: start
      edits:
        web.yaml: |
          -  name: web-0
          +  name: web-server
          @@
           spec:
          +  hostname: web-0
          +  subdomain: web
          @@
          +---
          +apiVersion: v1
          +kind: Service
          +metadata:
          +  name: web
          +spec:
          +  clusterIP: None
          +  selector: { app: web }
          +  ports:
          +    - port: 8080
    - says: Makes the name resolve only in the hosts file of the Pod itself, with no Service for other teams
      from: start
      edits:
        web.yaml: |
          -  labels: { app: web }
          +  labels:
          +    app: web
          @@
          -    - name: web
          -      image: workbook.example/web-app:1.0
          +  - name: web
          +    image: workbook.example/web-app:1.0
          +  hostname: web-0
          +  subdomain: web
          +  setHostnameAsFQDN: true
    - says: Hard-codes an address in an EndpointSlice, so the name does not follow the new Pod
      from: start
      edits:
        web.yaml: |
          -  labels: { app: web }
          +  labels:
          +    app: web
          @@
          -    - name: web
          -      image: workbook.example/web-app:1.0
          +  - name: web
          +    image: workbook.example/web-app:1.0
          +  hostname: web-0
          +  subdomain: web
          +---
          +apiVersion: v1
          +kind: Service
          +metadata:
          +  name: web
          +spec:
          +  clusterIP: None
          +  ports:
          +  - port: 8080
          +---
          +apiVersion: discovery.k8s.io/v1
          +kind: EndpointSlice
          +metadata:
          +  name: web-external
          +  labels:
          +    kubernetes.io/service-name: web
          +addressType: IPv4
          +ports:
          +- name: ''
          +  port: 8080
          +  protocol: TCP
          +endpoints:
          +- addresses:
          +  - 10.244.0.2
          +  conditions:
          +    ready: true
          +  hostname: web-0
    - says: Renames the Pod and keeps only its hostname, although the Pod must keep its name
      files:
        web.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: web-zero
            labels:
              app: web
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: web
              image: workbook.example/web-app:1.0
            hostname: web-0
            subdomain: web
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: web
          spec:
            clusterIP: None
            selector:
              app: web
            ports:
            - port: 8080

survivors:
  delete:web.yaml#0.spec.ports*: a headless Service needs no port for its names
  port:web.yaml#0.spec.ports.0.port: names do not depend on the port
  "*terminationGracePeriodSeconds": how long the old Pod takes is free
  longer:web.yaml#1.spec.containers.0.name: the name of the container is free

redundant:
  has-a-record: "the first half of the behaviour: the name is there"
  record-follows: "the second half: it follows the Pod; what breaks one breaks the other here"
evidence:
  resolves: { recording: test/parity/data/keys/real-pods.txt }
  service-gives: { recording: test/parity/data/keys/real-network.txt }

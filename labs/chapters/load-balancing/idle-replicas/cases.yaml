right:
  a-connection-each:
    from: start
    edits:
      shop.yaml: |2
         spec:
        -  replicas: 2
        +  replicas: 5
           selector: { matchLabels: { app: shop } }
        @@
         metadata: { name: checkout }
        -data: { connections: "1" }
        +data: { connections: "20" }

wrong:
  only-pods:
    from: start
    edits:
      shop.yaml: |2
         spec:
        -  replicas: 2
        +  replicas: 5
           selector: { matchLabels: { app: shop } }
    fails: fits
    message: pinned
  only-connections:
    from: start
    edits:
      shop.yaml: |2
         metadata: { name: checkout }
        -data: { connections: "1" }
        +data: { connections: "10" }
    fails: fits
    message: few-pods
  two-connections:
    from: start
    edits:
      shop.yaml: |2
         spec:
        -  replicas: 2
        +  replicas: 5
           selector: { matchLabels: { app: shop } }
        @@
         metadata: { name: checkout }
        -data: { connections: "1" }
        +data: { connections: "2" }
    fails: fits
  no-pods:
    from: start
    edits:
      shop.yaml: |2
         spec:
        -  replicas: 2
        +  replicas: 0
           selector: { matchLabels: { app: shop } }
    fails: fits
    message: served
  no-connection:
    from: start
    edits:
      shop.yaml: |2
         metadata: { name: checkout }
        -data: { connections: "1" }
        +data: { connections: "0" }
    fails: fits
    message: no-connection

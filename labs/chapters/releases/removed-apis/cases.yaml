right:
  selector-as-an-expression:
    edits:
      catalog.yaml: |
        -    matchLabels:
        -      app: catalog
        +    matchExpressions: [{ key: app, operator: In, values: [catalog] }]
  trailing-slash:
    edits:
      catalog.yaml: |
        -          - path: /books
        +          - path: /books/
  named-port:
    edits:
      catalog.yaml: |
        -                  number: 80
        +                  name: http
        @@
               targetPort: 5678
        +      name: http
wrong:
  only-the-version:
    edits:
      catalog.yaml: |
        -  selector:
        -    matchLabels:
        -      app: catalog
    fails: deployment
    message: hand-in-failed
  loses-the-count:
    edits:
      catalog.yaml: |
        -  replicas: 2
    fails: deployment
  other-schedule:
    edits:
      catalog.yaml: |
        -  schedule: "0 3 * * *"
        +  schedule: "0 6 * * *"
    fails: job
  exact-path:
    edits:
      catalog.yaml: |
        -            pathType: Prefix
        +            pathType: Exact
    fails: ingress
  container-port:
    edits:
      catalog.yaml: |
        -                  number: 80
        +                  number: 5678
    fails: ingress
  every-path:
    move: harmful
    edits:
      catalog.yaml: |
        -          - path: /books
        +          - path: /
    fails: ingress
    message: ingress/other
blind:
  right:
    - says: Selects with an expression, and ends the prefix with a slash
      edits:
        catalog.yaml: |
          -  selector:
          -    matchLabels:
          -      app: catalog
          +  selector: { matchExpressions: [{ key: app, operator: In, values: [catalog] }] }
          @@
          -          - path: /books
          +          - path: /books/
          @@
          -              service:
          -                name: catalog
          -                port:
          -                  number: 80
          +              service: { name: catalog, port: { number: 80 } }
    - says: Refers to the Service's port by name
      edits:
        catalog.yaml: |
          -  selector:
          -    matchLabels:
          -      app: catalog
          +  selector: { matchLabels: { app: catalog } }
          @@
          -    - port: 80
          +    - name: http
          +      port: 80
          @@
          -              service:
          -                name: catalog
          -                port:
          -                  number: 80
          +              service: { name: catalog, port: { name: http } }
  wrong:
    - says: Routes every path
      edits:
        catalog.yaml: |
          -  selector:
          -    matchLabels:
          -      app: catalog
          +  selector: { matchLabels: { app: catalog } }
          @@
          -          - path: /books
          +          - path: /
          @@
          -              service:
          -                name: catalog
          -                port:
          -                  number: 80
          +              service: { name: catalog, port: { number: 80 } }
    - says: Drops the host
      edits:
        catalog.yaml: |
          -  selector:
          -    matchLabels:
          -      app: catalog
          +  selector: { matchLabels: { app: catalog } }
          @@
          -    - host: library.example
          -      http:
          +    - http:
          @@
          -              service:
          -                name: catalog
          -                port:
          -                  number: 80
          +              service: { name: catalog, port: { number: 80 } }
    - says: Suspends the CronJob
      edits:
        catalog.yaml: |2
             replicas: 2
          -  selector:
          -    matchLabels:
          -      app: catalog
          +  selector: { matchLabels: { app: catalog } }
             template:
          @@
                       backend:
          -              service:
          -                name: catalog
          -                port:
          -                  number: 80
          +              service: { name: catalog, port: { number: 80 } }
           ---
          @@
             schedule: "0 3 * * *"
          +  suspend: true
             jobTemplate:

right:
  by-command:
    says: kubectl create ingress
    commands:
      - kubectl create ingress shops --class=workbook --rule='tea.example/*=tea:80' --rule='coffee.example/*=coffee:80' --rule='cake.example/*=cake:80' --rule='bread.example/*=bread:80'
  one-each:
    says: an Ingress for each shop
    files:
      ingress.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: { name: tea }
        spec:
          ingressClassName: workbook
          rules: [{ host: tea.example, http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }] } }]
        ---
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: { name: coffee }
        spec:
          ingressClassName: workbook
          rules: [{ host: coffee.example, http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: coffee, port: { number: 80 } } } }] } }]
        ---
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: { name: cake }
        spec:
          ingressClassName: workbook
          rules: [{ host: cake.example, http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: cake, port: { number: 80 } } } }] } }]
        ---
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: { name: bread }
        spec:
          ingressClassName: workbook
          rules: [{ host: bread.example, http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: bread, port: { number: 80 } } } }] } }]
  exact:
    says: matches only the path /
    edits:
      ingress.yaml: |
        -            pathType: Prefix
        +            pathType: Exact
                     backend:
                       service:
                         name: tea
        @@
        -            pathType: Prefix
        +            pathType: Exact
                     backend:
                       service:
                         name: coffee
        @@
        -            pathType: Prefix
        +            pathType: Exact
                     backend:
                       service:
                         name: cake
        @@
        -            pathType: Prefix
        +            pathType: Exact

wrong:
  any-port:
    says: port 80 on every node
    answers: { wishes/port-80/result: works }
    fails: wishes
    message: wishes/any-port
  shared-port:
    says: two Services on one node port
    answers: { wishes/tea-port/result: works }
    fails: wishes
  free-balancer:
    says: a second balancer for nothing
    answers: { wishes/balancer/result: works }
    fails: wishes
    message: wishes/free
  no-class:
    says: names no class
    edits:
      ingress.yaml: |
        -  ingressClassName: workbook
    fails: shops
    message: no-class
  other-class:
    says: a class that nobody has
    edits:
      ingress.yaml: |
        -  ingressClassName: workbook
        +  ingressClassName: nginx
    fails: shops
  pod-port:
    says: the port of the Pods
    edits:
      ingress.yaml: |
        -                  number: 80
        +                  number: 5678
             - host: coffee.example
        @@
        -                  number: 80
        +                  number: 5678
             - host: cake.example
        @@
        -                  number: 80
        +                  number: 5678
             - host: bread.example
        @@
        -                  number: 80
        +                  number: 5678
    fails: shops
  one-missing:
    move: half-repair
    says: forgets the bread
    edits:
      ingress.yaml: |
        -    - host: bread.example
        -      http:
        -        paths:
        -          - path: /
        -            pathType: Prefix
        -            backend:
        -              service:
        -                name: bread
        -                port:
        -                  number: 80
    fails: shops
  more-doors:
    move: harmful
    says: a node port beside
    edits:
      ingress.yaml: |
        +---
        +apiVersion: v1
        +kind: Service
        +metadata: { name: cake-door }
        +spec:
        +  type: NodePort
        +  selector: { app: cake }
        +  ports: [{ port: 80, targetPort: 5678 }]
    fails: ports

standard: [manifest, apply-commands]

blind:
  right:
    - says: Writes one Ingress with four host rules
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shops
          spec:
            ingressClassName: workbook
            rules:
              - host: tea.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }
              - host: coffee.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: coffee, port: { number: 80 } } } }
              - host: cake.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: cake, port: { number: 80 } } } }
              - host: bread.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: bread, port: { number: 80 } } } }
    - says: Splits the hosts over two Ingresses and matches the path exactly
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shops
          spec:
            ingressClassName: workbook
            rules:
              - host: tea.example
                http:
                  paths:
                    - { path: /, pathType: Exact, backend: { service: { name: tea, port: { number: 80 } } } }
              - host: coffee.example
                http:
                  paths:
                    - { path: /, pathType: Exact, backend: { service: { name: coffee, port: { number: 80 } } } }
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: bakery
          spec:
            ingressClassName: workbook
            rules:
              - host: cake.example
                http:
                  paths:
                    - { path: /, pathType: Exact, backend: { service: { name: cake, port: { number: 80 } } } }
              - host: bread.example
                http:
                  paths:
                    - { path: /, pathType: Exact, backend: { service: { name: bread, port: { number: 80 } } } }
    - says: Names the class and adds a prefix rule for each host
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shops
          spec:
            ingressClassName: workbook
            rules:
              - host: tea.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }
              - host: coffee.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: coffee, port: { number: 80 } } } }
              - host: cake.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: cake, port: { number: 80 } } } }
              - host: bread.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: bread, port: { number: 80 } } } }
    - says: Writes one Ingress for each host with the exact path /
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: tea-site
          spec:
            ingressClassName: workbook
            rules:
              - host: tea.example
                http:
                  paths:
                    - { path: /, pathType: Exact, backend: { service: { name: tea, port: { number: 80 } } } }
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: coffee-site
          spec:
            ingressClassName: workbook
            rules:
              - host: coffee.example
                http:
                  paths:
                    - { path: /, pathType: Exact, backend: { service: { name: coffee, port: { number: 80 } } } }
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: cake-site
          spec:
            ingressClassName: workbook
            rules:
              - host: cake.example
                http:
                  paths:
                    - { path: /, pathType: Exact, backend: { service: { name: cake, port: { number: 80 } } } }
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: bread-site
          spec:
            ingressClassName: workbook
            rules:
              - host: bread.example
                http:
                  paths:
                    - { path: /, pathType: Exact, backend: { service: { name: bread, port: { number: 80 } } } }
  wrong:
    - says: Leaves out the class, which the Ingress must name
      from: start
      edits:
        ingress.yaml: |
          -          - path: /
          -            pathType: Prefix
          -            backend:
          -              service:
          -                name: tea
          -                port:
          -                  number: 80
          +          - { path: /, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }
          +    - host: coffee.example
          +      http:
          +        paths:
          +          - { path: /, pathType: Prefix, backend: { service: { name: coffee, port: { number: 80 } } } }
          +    - host: cake.example
          +      http:
          +        paths:
          +          - { path: /, pathType: Prefix, backend: { service: { name: cake, port: { number: 80 } } } }
          +    - host: bread.example
          +      http:
          +        paths:
          +          - { path: /, pathType: Prefix, backend: { service: { name: bread, port: { number: 80 } } } }
    - says: Serves bread through a rule without a host instead of a rule for bread.example
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shops
          spec:
            ingressClassName: workbook
            rules:
              - host: tea.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }
              - host: coffee.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: coffee, port: { number: 80 } } } }
              - host: cake.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: cake, port: { number: 80 } } } }
              - http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: bread, port: { number: 80 } } } }
    - says: Adds a NodePort Service, although every Service except tea must be of type ClusterIP
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shops
          spec:
            ingressClassName: workbook
            rules:
              - host: tea.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }
              - host: coffee.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: coffee, port: { number: 80 } } } }
              - host: cake.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: cake, port: { number: 80 } } } }
              - host: bread.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: bread, port: { number: 80 } } } }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: coffee-direct }
          spec:
            type: NodePort
            selector: { app: coffee }
            ports: [{ port: 80, targetPort: 5678 }]
    - says: Serves bread through a rule without a host, although each host needs a rule
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shops
          spec:
            ingressClassName: workbook
            rules:
              - host: tea.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }
              - host: coffee.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: coffee, port: { number: 80 } } } }
              - host: cake.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: cake, port: { number: 80 } } } }
              - http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: bread, port: { number: 80 } } } }
    - says: Serves bread through a wildcard host, although each host needs its own rule
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shops
          spec:
            ingressClassName: workbook
            rules:
              - host: tea.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }
              - host: coffee.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: coffee, port: { number: 80 } } } }
              - host: cake.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: cake, port: { number: 80 } } } }
              - host: "*.example"
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: bread, port: { number: 80 } } } }
    - says: Adds an ExternalName Service, although every Service except tea must be of type ClusterIP
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shops
          spec:
            ingressClassName: workbook
            rules:
              - host: tea.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }
              - host: coffee.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: coffee, port: { number: 80 } } } }
              - host: cake.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: cake, port: { number: 80 } } } }
              - host: bread.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: bread, port: { number: 80 } } } }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: bakery }
          spec: { type: ExternalName, externalName: bread.default.svc.cluster.local }
evidence:
  wishes: { recording: test/parity/data/keys/lab-api.txt }

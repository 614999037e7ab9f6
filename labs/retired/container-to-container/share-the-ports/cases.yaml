right:
  loopback-address:
    edits:
      shop.yaml: |
        -              value: http://localhost:8080
        +              value: http://127.0.0.1:8080
  all-addresses:
    edits:
      shop.yaml: |
        -          args: ["-text=welcome", "-listen=:8080"]
        +          args: ["-text=welcome", "-listen=0.0.0.0:8080"]
        @@
        -          args: ["-text=orders 7", "-listen=:9100"]
        +          args: ["-text=orders 7", "-listen=0.0.0.0:9100"]
  no-scheme:
    edits:
      shop.yaml: |
        -              value: http://localhost:8080
        +              value: localhost:8080

wrong:
  same-port:
    needsRun: true
    edits:
      shop.yaml: |
        -          args: ["-text=orders 7", "-listen=:9100"]
        +          args: ["-text=orders 7", "-listen=:8080"]
    fails: ports
  another-port:
    needsRun: true
    edits:
      shop.yaml: |
        -          args: ["-text=orders 7", "-listen=:9100"]
        +          args: ["-text=orders 7", "-listen=:9090"]
    fails: ports
  only-declares-the-port:
    needsRun: true
    edits:
      shop.yaml: |
        -          args: ["-text=orders 7", "-listen=:9100"]
        +          args: ["-text=orders 7", "-listen=:8080"]
        +          ports: [{ containerPort: 9100 }]
    fails: ports
  another-field:
    edits:
      shop.yaml: |
        @@
             spec:
        +      hostname: app
    fails: ports
    message: ports/more
  container-name:
    edits:
      shop.yaml: |
        -              value: http://localhost:8080
        +              value: http://app:8080
    fails: warmer
  deployment-name:
    edits:
      shop.yaml: |
        -              value: http://localhost:8080
        +              value: http://shop:8080
    fails: warmer
  fetches-the-metrics:
    edits:
      shop.yaml: |
        -              value: http://localhost:8080
        +              value: http://localhost:9100
    fails: warmer
  deletes-the-service:
    commands: [kubectl apply -f shop.yaml, kubectl delete service kubernetes]
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Moves metrics to port 9100 and points warmer at localhost
    - says: Listens on 0.0.0.0 explicitly and fetches from another loopback address, with a path
      edits:
        shop.yaml: |
          -          args: ["-text=welcome", "-listen=:8080"]
          +          args: ["-text=welcome", "-listen=0.0.0.0:8080"]
          @@
          -          args: ["-text=orders 7", "-listen=:9100"]
          +          args: ["-text=orders 7", "-listen=0.0.0.0:9100"]
          @@
          -              value: http://localhost:8080
          +              value: http://127.0.1.1:8080/index.html
  wrong:
    - says: Adds a host alias for localhost, although only the -listen arguments and URL may change
      edits:
        shop.yaml: |
          @@
               spec:
          +      hostAliases:
          +        - { ip: 127.0.0.1, hostnames: [app] }
    - says: Binds metrics to the loopback address, although other Pods must reach it
      edits:
        shop.yaml: |
          -          args: ["-text=orders 7", "-listen=:9100"]
          +          args: ["-text=orders 7", "-listen=127.0.0.1:9100"]
    - says: Makes warmer echo the text instead of fetching the page, although its command must not change
      edits:
        shop.yaml: |
          -          command: ["sh", "-c", "while true; do wget -qO- -T 2 $URL; sleep 20; done"]
          +          command: ["sh", "-c", "while true; do echo welcome; sleep 20; done"]

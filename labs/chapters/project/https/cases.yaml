right:
  prefix-for-orders:
    edits:
      deploy/gateway.yaml: |
        -        - path: { type: Exact, value: /orders }
        +        - path: { type: PathPrefix, value: /orders }
  listeners-with-a-host:
    edits:
      deploy/gateway.yaml: |
        -      protocol: HTTPS
        +      protocol: HTTPS
        +      hostname: tea.example
        @@
        -    - { name: shop, sectionName: https }
        -  hostnames: [tea.example]
        +    - { name: shop, sectionName: https }
  redirect-for-every-host:
    edits:
      deploy/gateway.yaml: |
        -    - { name: shop, sectionName: http }
        -  hostnames: [tea.example]
        +    - { name: shop, sectionName: http }
        @@
        -          requestRedirect: { scheme: https, statusCode: 301 }
        +          requestRedirect: { scheme: https, port: 443 }
wrong:
  wrong-certificate:
    edits:
      deploy/gateway.yaml: |
        -          - name: tea-tls
        +          - name: shop-tls
    fails: https
  port-of-the-pod:
    edits:
      deploy/gateway.yaml: |
        -        - { name: web, port: 80 }
        +        - { name: web, port: 8080 }
    fails: https
  only-the-page:
    edits:
      deploy/gateway.yaml: |
        -        - path: { type: Exact, value: /orders }
    fails: https
    message: https/orders
  load-balancer-stays:
    edits:
      deploy/web.yaml: |
        -  ports:
        +  type: LoadBalancer
        +  ports:
    fails: plain-http
    message: plain-http/service
  both-listeners:
    edits:
      deploy/gateway.yaml: |
        -    - { name: shop, sectionName: https }
        +    - { name: shop }
    fails: plain-http
  every-path:
    edits:
      deploy/gateway.yaml: |
        -        - path: { type: Exact, value: / }
        +        - path: { type: PathPrefix, value: / }
    fails: internal
  external-address:
    edits:
      deploy/web.yaml: |
        -  ports:
        +  externalIPs: [203.0.113.20]
        +  ports:
    fails: plain-http
    message: plain-http/address

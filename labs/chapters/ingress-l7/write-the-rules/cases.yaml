right:
  own-type:
    says: a path as the controller reads it
    edits:
      ingress.yaml: |
        @@
                   - path: /api
        -            pathType: Prefix
        +            pathType: ImplementationSpecific
  hostname-in-listener:
    says: the host in the listener
    edits:
      gateway.yaml: |
        @@
               port: 443
        +      hostname: shop.example
        @@
        -  hostnames: [shop.example]
  two-listeners:
    says: HTTP beside HTTPS
    edits:
      gateway.yaml: |
        @@
           listeners:
        +    - { name: plain, port: 80, protocol: HTTP }
  two-routes:
    says: a route for each Service
    edits:
      gateway.yaml: |
        +---
        +apiVersion: gateway.networking.k8s.io/v1
        +kind: HTTPRoute
        +metadata: { name: rest }
        +spec:
        +  parentRefs: [{ name: front }]
        +  hostnames: [shop.example]
        +  rules:
             - backendRefs:

wrong:
  no-class:
    edits:
      ingress.yaml: |
        -  ingressClassName: workbook
    fails: ingress
    message: no-class
  exact-api:
    says: only the very path /api
    edits:
      ingress.yaml: |
        @@
                   - path: /api
        -            pathType: Prefix
        +            pathType: Exact
    fails: ingress
  ingress-for-every-host:
    says: rules for every host
    edits:
      ingress.yaml: |
        -    - host: shop.example
        -      http:
        +    - http:
    fails: ingress
  no-tls:
    move: half-repair
    says: no certificate
    edits:
      ingress.yaml: |
        -  tls:
        -    - hosts: [shop.example]
        -      secretName: shop-tls
    fails: ingress-certificate
  other-secret:
    says: a Secret that is not there
    edits:
      ingress.yaml: |
        -      secretName: shop-tls
        +      secretName: shop-example
    fails: ingress-certificate
  no-parent:
    says: a route that belongs to no Gateway
    edits:
      gateway.yaml: |
        -  parentRefs:
        -    - name: front
    fails: gateway
  no-match:
    says: both rules for every path
    edits:
      gateway.yaml: |
        -    - matches:
        -        - path: { type: PathPrefix, value: /api }
        -      backendRefs:
        +    - backendRefs:
    fails: gateway
  every-host:
    says: a route for every host
    edits:
      gateway.yaml: |
        -  hostnames: [shop.example]
    fails: gateway
  no-certificate:
    says: a listener without a certificate that exists
    edits:
      gateway.yaml: |
        -          - name: shop-tls
        +          - name: shop
    fails: gateway-certificate

standard: [manifest]

harmless:
  applied-twice:
    says: the same command twice
    commands:
      - kubectl apply -f ingress.yaml -f gateway.yaml
      - kubectl apply -f ingress.yaml -f gateway.yaml
  gateway-first:
    says: the Gateway first
    commands: [kubectl apply -f gateway.yaml, kubectl apply -f ingress.yaml]

blind:
  right:
    - says: Writes prefix rules for shop.example in both APIs
      from: start
      edits:
        gateway.yaml: |
          -    - name: web
          -      port: 80
          -      protocol: HTTP
          +    - name: https
          +      port: 443
          +      protocol: HTTPS
          +      tls:
          +        mode: Terminate
          +        certificateRefs: [{ name: shop-tls }]
          @@
          +  parentRefs: [{ name: front }]
          +  hostnames: [shop.example]
             rules:
          -    - backendRefs:
          -        - name: shop
          -          port: 80
          +    - matches: [{ path: { type: PathPrefix, value: /api } }]
          +      backendRefs: [{ name: api, port: 80 }]
          +    - backendRefs: [{ name: shop, port: 80 }]
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: workbook
            tls:
              - hosts: [shop.example]
                secretName: shop-tls
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /api, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
                    - { path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }
    - says: Lists the root path first, keeps an HTTP listener and attaches the route to one section
      from: start
      edits:
        gateway.yaml: |
          -    - name: web
          -      port: 80
          -      protocol: HTTP
          +    - { name: web, port: 80, protocol: HTTP }
          +    - name: https
          +      port: 443
          +      protocol: HTTPS
          +      tls:
          +        mode: Terminate
          +        certificateRefs: [{ kind: Secret, group: "", name: shop-tls }]
          @@
          +  parentRefs: [{ name: front, sectionName: https }]
          +  hostnames: [shop.example]
             rules:
          -    - backendRefs:
          -        - name: shop
          -          port: 80
          +    - matches: [{ path: { type: PathPrefix, value: /api } }]
          +      backendRefs: [{ name: api, port: 80 }]
          +    - matches: [{ path: { type: PathPrefix, value: / } }]
          +      backendRefs: [{ name: shop, port: 80 }]
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: workbook
            tls:
              - hosts: [shop.example]
                secretName: shop-tls
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }
                    - { path: /api/, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
    - says: Writes one Ingress and one HTTPRoute with two prefixes each
      from: start
      edits:
        gateway.yaml: |
          -      port: 80
          -      protocol: HTTP
          +      port: 443
          +      protocol: HTTPS
          +      tls: { certificateRefs: [{ name: shop-tls }] }
          @@
          +  parentRefs: [{ name: front }]
          +  hostnames: [shop.example]
             rules:
          -    - backendRefs:
          -        - name: shop
          -          port: 80
          +    - matches: [{ path: { type: PathPrefix, value: /api } }]
          +      backendRefs: [{ name: api, port: 80 }]
          +    - backendRefs: [{ name: shop, port: 80 }]
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: workbook
            tls: [{ hosts: [shop.example], secretName: shop-tls }]
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /api, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
                    - { path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }
    - says: Splits the paths over two Ingresses and two HTTPRoutes and puts the host on the listener
      from: start
      edits:
        gateway.yaml: |
          -      port: 80
          -      protocol: HTTP
          +      port: 443
          +      protocol: HTTPS
          +      tls: { certificateRefs: [{ name: shop-tls }] }
          +      hostname: shop.example
          @@
          +  parentRefs: [{ name: front, sectionName: web }]
             rules:
          -    - backendRefs:
          -        - name: shop
          -          port: 80
          +    - backendRefs: [{ name: shop, port: 80 }]
          +---
          +apiVersion: gateway.networking.k8s.io/v1
          +kind: HTTPRoute
          +metadata:
          +  name: api
          +spec:
          +  parentRefs: [{ name: front, sectionName: web }]
          +  rules:
          +    - matches: [{ path: { type: PathPrefix, value: /api } }]
          +      backendRefs: [{ name: api, port: 80 }]
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: workbook
            tls: [{ hosts: [shop.example], secretName: shop-tls }]
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: api
          spec:
            ingressClassName: workbook
            tls: [{ hosts: [shop.example], secretName: shop-tls }]
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /api/, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
  wrong:
    - says: Matches /api exactly in the HTTPRoute, so the paths below it go to shop
      from: start
      edits:
        gateway.yaml: |
          -    - name: web
          -      port: 80
          -      protocol: HTTP
          +    - name: https
          +      port: 443
          +      protocol: HTTPS
          +      tls:
          +        mode: Terminate
          +        certificateRefs: [{ name: shop-tls }]
          @@
          +  parentRefs: [{ name: front }]
          +  hostnames: [shop.example]
             rules:
          -    - backendRefs:
          -        - name: shop
          -          port: 80
          +    - matches: [{ path: { type: Exact, value: /api } }]
          +      backendRefs: [{ name: api, port: 80 }]
          +    - backendRefs: [{ name: shop, port: 80 }]
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: workbook
            tls:
              - hosts: [shop.example]
                secretName: shop-tls
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /api, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
                    - { path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }
    - says: Names no host in the HTTPRoute, so other hosts do not get 404
      from: start
      edits:
        gateway.yaml: |
          -    - name: web
          -      port: 80
          -      protocol: HTTP
          +    - name: https
          +      port: 443
          +      protocol: HTTPS
          +      tls:
          +        mode: Terminate
          +        certificateRefs: [{ name: shop-tls }]
          @@
          +  parentRefs: [{ name: front }]
             rules:
          -    - backendRefs:
          -        - name: shop
          -          port: 80
          +    - matches: [{ path: { type: PathPrefix, value: /api } }]
          +      backendRefs: [{ name: api, port: 80 }]
          +    - backendRefs: [{ name: shop, port: 80 }]
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: workbook
            tls:
              - hosts: [shop.example]
                secretName: shop-tls
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /api, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
                    - { path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }
    - says: Uses a default backend in the Ingress, so other hosts do not get 404
      from: start
      edits:
        gateway.yaml: |
          -    - name: web
          -      port: 80
          -      protocol: HTTP
          +    - name: https
          +      port: 443
          +      protocol: HTTPS
          +      tls:
          +        mode: Terminate
          +        certificateRefs: [{ name: shop-tls }]
          @@
          +  parentRefs: [{ name: front }]
          +  hostnames: [shop.example]
             rules:
          -    - backendRefs:
          -        - name: shop
          -          port: 80
          +    - matches: [{ path: { type: PathPrefix, value: /api } }]
          +      backendRefs: [{ name: api, port: 80 }]
          +    - backendRefs: [{ name: shop, port: 80 }]
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: workbook
            tls:
              - hosts: [shop.example]
                secretName: shop-tls
            defaultBackend: { service: { name: shop, port: { number: 80 } } }
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /api, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
    - says: Also accepts the subdomains of shop.example in the HTTPRoute, although other hosts must get 404
      from: start
      edits:
        gateway.yaml: |
          -      port: 80
          -      protocol: HTTP
          +      port: 443
          +      protocol: HTTPS
          +      tls: { certificateRefs: [{ name: shop-tls }] }
          @@
          +  parentRefs: [{ name: front }]
          +  hostnames: [shop.example, "*.shop.example"]
             rules:
          -    - backendRefs:
          -        - name: shop
          -          port: 80
          +    - matches: [{ path: { type: PathPrefix, value: /api } }]
          +      backendRefs: [{ name: api, port: 80 }]
          +    - backendRefs: [{ name: shop, port: 80 }]
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: workbook
            tls: [{ hosts: [shop.example], secretName: shop-tls }]
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /api, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
                    - { path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }
    - says: Sends only GET requests under /api to api in the HTTPRoute, although every request for those paths must go there
      from: start
      edits:
        gateway.yaml: |
          -      port: 80
          -      protocol: HTTP
          +      port: 443
          +      protocol: HTTPS
          +      tls: { certificateRefs: [{ name: shop-tls }] }
          @@
          +  parentRefs: [{ name: front }]
          +  hostnames: [shop.example]
             rules:
          -    - backendRefs:
          -        - name: shop
          -          port: 80
          +    - matches: [{ path: { type: PathPrefix, value: /api }, method: GET }]
          +      backendRefs: [{ name: api, port: 80 }]
          +    - backendRefs: [{ name: shop, port: 80 }]
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: workbook
            tls: [{ hosts: [shop.example], secretName: shop-tls }]
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /api, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
                    - { path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }
    - says: Also serves www.shop.example in the Ingress, although other hosts must get 404
      from: start
      edits:
        gateway.yaml: |
          -      port: 80
          -      protocol: HTTP
          +      port: 443
          +      protocol: HTTPS
          +      tls: { certificateRefs: [{ name: shop-tls }] }
          @@
          +  parentRefs: [{ name: front }]
          +  hostnames: [shop.example]
             rules:
          -    - backendRefs:
          -        - name: shop
          -          port: 80
          +    - matches: [{ path: { type: PathPrefix, value: /api } }]
          +      backendRefs: [{ name: api, port: 80 }]
          +    - backendRefs: [{ name: shop, port: 80 }]
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: workbook
            tls: [{ hosts: [shop.example], secretName: shop-tls }]
            rules:
              - host: shop.example
                http:
                  paths:
                    - { path: /api, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
                    - { path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }
              - host: www.shop.example
                http:
                  paths:
                    - { path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }

survivors:
  delete:*.spec.tls.0.hosts*: a certificate without hosts is for all of them

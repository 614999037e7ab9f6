right:
  percentages:
    edits:
      route.yaml: |
        -          weight: 3
        +          weight: 75
        @@
        -          weight: 1
        +          weight: 25
  default-weight:
    edits:
      route.yaml: |
        -          weight: 1
  lower-case-header:
    edits:
      route.yaml: |
        -            - name: X-Tester
        +            - name: x-tester

wrong:
  only-the-canary:
    move: harmful
    from: start
    edits:
      route.yaml: |
        -        - name: stable
        +        - name: canary
    fails: split
    message: split/everyone
  one-fifth:
    edits:
      route.yaml: |
        -          weight: 3
        +          weight: 4
    fails: split
    message: split/weights
  wrong-port:
    edits:
      route.yaml: |
        -          port: 5678
        +          port: 80
                   weight: 1
    fails: split
  another-value:
    edits:
      route.yaml: |
        -              value: "yes"
        +              value: "true"
    fails: testers
  testers-on-one-path:
    edits:
      route.yaml: |
        -        - headers:
        +        - path: { type: Exact, value: / }
        +          headers:
    fails: testers
  exact-checkout:
    move: half-repair
    edits:
      route.yaml: |
        -            type: PathPrefix
        +            type: Exact
    fails: checkout
  deletes-a-service:
    move: harmful
    commands: [kubectl apply -f route.yaml, kubectl delete service kubernetes]
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Adds rules for the checkout and for testers, and splits the rest 75 to 25
      from: start
      edits:
        route.yaml: |
          +    - matches:
          +        - path: { type: PathPrefix, value: /checkout }
          +      backendRefs:
          +        - { name: stable, port: 5678 }
          +    - matches:
          +        - headers: [{ name: X-Tester, value: "yes" }]
          +      backendRefs:
          +        - { name: canary, port: 5678 }
               - backendRefs:
          -        - name: stable
          -          port: 5678
          +        - { name: stable, port: 5678, weight: 75 }
          +        - { name: canary, port: 5678, weight: 25 }
    - says: Lists the rules in reverse order, with weights of 2 and 6, zero weights and a lowercase header name
      from: start
      edits:
        route.yaml: |
          -    - backendRefs:
          -        - name: stable
          -          port: 5678
          +    - matches:
          +        - path: { value: / }
          +      backendRefs:
          +        - { name: canary, port: 5678, weight: 2 }
          +        - { name: stable, port: 5678, weight: 6 }
          +    - matches:
          +        - headers: [{ type: Exact, name: x-tester, value: "yes" }]
          +      backendRefs:
          +        - { name: stable, port: 5678, weight: 0 }
          +        - { name: canary, port: 5678, weight: 1 }
          +    - matches:
          +        - path: { type: Exact, value: /checkout }
          +        - path: { type: PathPrefix, value: /checkout/ }
          +      backendRefs:
          +        - { name: canary, port: 5678, weight: 0 }
          +        - { name: stable, port: 5678, weight: 9 }
  wrong:
    - says: Sends 26 percent to canary, although the share must be one quarter
      from: start
      edits:
        route.yaml: |
          +    - matches:
          +        - path: { type: PathPrefix, value: /checkout }
          +      backendRefs:
          +        - { name: stable, port: 5678 }
          +    - matches:
          +        - headers: [{ name: X-Tester, value: "yes" }]
          +      backendRefs:
          +        - { name: canary, port: 5678 }
               - backendRefs:
          -        - name: stable
          -          port: 5678
          +        - { name: stable, port: 5678, weight: 74 }
          +        - { name: canary, port: 5678, weight: 26 }
    - says: Exempts only GET requests for the checkout, although all of its requests must go to stable
      from: start
      edits:
        route.yaml: |
          +    - matches:
          +        - path: { type: PathPrefix, value: /checkout }
          +          method: GET
          +      backendRefs:
          +        - { name: stable, port: 5678 }
          +    - matches:
          +        - headers: [{ name: X-Tester, value: "yes" }]
          +      backendRefs:
          +        - { name: canary, port: 5678 }
               - backendRefs:
          -        - name: stable
          -          port: 5678
          +        - { name: stable, port: 5678, weight: 75 }
          +        - { name: canary, port: 5678, weight: 25 }
    - says: Sends testers to canary only on the front page, although all their requests outside the checkout must go there
      from: start
      edits:
        route.yaml: |
          +    - matches:
          +        - path: { type: PathPrefix, value: /checkout }
          +      backendRefs:
          +        - { name: stable, port: 5678 }
          +    - matches:
          +        - headers: [{ name: X-Tester, value: "yes" }]
          +          path: { type: Exact, value: / }
          +      backendRefs:
          +        - { name: canary, port: 5678 }
               - backendRefs:
          -        - name: stable
          -          port: 5678
          +        - { name: stable, port: 5678, weight: 75 }
          +        - { name: canary, port: 5678, weight: 25 }

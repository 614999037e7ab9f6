right:
  port-from-a-key:
    edits:
      office.yaml: |
        -        - { name: PORT, value: "8081" }
        +        - { name: PORT, valueFrom: { configMapKeyRef: { name: admin, key: PORT } } }
        @@
        +---
        +{ apiVersion: v1, kind: ConfigMap, metadata: { name: admin }, data: { PORT: "8081" } }
  port-from-a-config-map:
    edits:
      office.yaml: |
        -        - { name: PORT, value: "8081" }
        +        - { name: ROLE, value: admin }
        +      envFrom: [{ configMapRef: { name: admin } }]
        @@
        +---
        +{ apiVersion: v1, kind: ConfigMap, metadata: { name: admin }, data: { PORT: "8081" } }
  port-from-another-variable:
    edits:
      office.yaml: |
        -        - { name: PORT, value: "8081" }
        +        - { name: ADMIN, value: "8081" }
        +        - { name: PORT, value: "$(ADMIN)" }
        @@
        +---
        +{ apiVersion: v1, kind: ConfigMap, metadata: { name: admin }, data: { PORT: "8081" } }
  numbered-port:
    says: the probe gives the port's number
    edits:
      office.yaml: |
        -        httpGet: { path: /ready, port: admin }
        +        httpGet: { path: /ready, port: 8081 }
  other-path:
    says: another path and period for the probe
    edits:
      office.yaml: |
        -        httpGet: { path: /ready, port: admin }
        -        periodSeconds: 2
        +        httpGet: { path: /, port: 8081 }
        +        periodSeconds: 1
  quick-liveness:
    says: a liveness probe that restarts admin soon after it hangs
    edits:
      office.yaml: |
        +      livenessProbe:
        +        httpGet: { path: /livez, port: 8081 }
        +        periodSeconds: 4
        +        terminationGracePeriodSeconds: 1
  liveness-too:
    says: with a slow liveness probe
    edits:
      office.yaml: |
        +      livenessProbe:
        +        httpGet: { path: /livez, port: 8081 }
        +        periodSeconds: 20

wrong:
  port-only:
    move: half-repair
    says: the program moved, its probe not
    edits:
      office.yaml: |
        -        - { name: admin, containerPort: 8081 }
        +        - { name: admin, containerPort: 8080 }
    fails: own-probe
    message: probe-of-the-other
  probe-only:
    says: the probe moved, the program not
    edits:
      office.yaml: |
        -        - { name: PORT, value: "8081" }
        +        - { name: PORT, value: "8080" }
    fails: both-run
  slow-start:
    says: admin starts later
    from: start
    edits:
      office.yaml: |
        -        - { name: START_SECONDS, value: "1" }
        +        - { name: START_SECONDS, value: "30" }
    fails: both-run
  other-number:
    says: a port that the Service does not know
    edits:
      office.yaml: |
        -        - { name: PORT, value: "8081" }
        +        - { name: PORT, value: "9090" }
               ports:
        -        - { name: admin, containerPort: 8081 }
        +        - { name: admin, containerPort: 9090 }
    fails: admin-answers
  declared-port:
    says: only containerPort changed
    from: start
    edits:
      office.yaml: |
        -        - { name: admin, containerPort: 8080 }
        +        - { name: admin, containerPort: 8081 }
    fails: both-run
  two-pods:
    needsRun: true
    says: a second Pod
    edits:
      office.yaml: |
        +---
        +apiVersion: v1
        +kind: Pod
        +metadata:
        +  name: office-2
        +  labels: { app: office }
        +spec:
        +  containers:
        +    - name: shop
        +      image: workbook.example/web-app:1.0
        +      env:
        +        - { name: START_SECONDS, value: "0" }
        +        - { name: PORT, value: "8080" }
        +      readinessProbe:
        +        httpGet: { path: /ready, port: 8080 }
        +        periodSeconds: 2
        +    - name: admin
        +      image: workbook.example/web-app:1.0
        +      env:
        +        - { name: START_SECONDS, value: "1" }
        +        - { name: PORT, value: "8081" }
        +      readinessProbe:
        +        httpGet: { path: /ready, port: 8081 }
        +        periodSeconds: 2
    fails: one-pod
  no-probes:
    move: harmful
    says: the probes taken away
    edits:
      office.yaml: |
        -      readinessProbe:
        -        httpGet: { path: /ready, port: shop }
        -        periodSeconds: 2
        @@
        -      readinessProbe:
        -        httpGet: { path: /ready, port: admin }
        -        periodSeconds: 2
    fails: one-pod
  none-fails:
    says: each container has its own ports
    answers: { fails: none }
    fails: predict-fails
    message: predict-fails/none
  shop-fails:
    says: the first one loses
    answers: { fails: shop }
    fails: predict-fails
    message: predict-fails/shop
  both-fail:
    says: both lose
    answers: { fails: both }
    fails: predict-fails
    message: predict-fails/both
  shows-two: { says: both ready, answers: { shown: 2/2 }, fails: predict-shown, message: predict-shown/2/2 }

  declares-the-old-port:
    edits:
      office.yaml: |
        -        - { name: admin, containerPort: 8081 }
        +        - { name: admin, containerPort: 8080 }
        @@
        -        httpGet: { path: /ready, port: admin }
        +        httpGet: { path: /ready, port: 8081 }
    fails: own-probe
    message: own-probe/declared
standard: [apply-commands]

harmless:
  comment:
    says: a comment
    edits:
      office.yaml: |
        +# My answer
         apiVersion: v1
  document-marks:
    says: marks around the document
    edits:
      office.yaml: |
        +---
         apiVersion: v1
        @@
        +...
  other-object:
    says: a ConfigMap in the same file
    edits:
      office.yaml: |
        +---
        +apiVersion: v1
        +kind: ConfigMap
        +metadata: { name: notes }
        +data: { a: b }
  other-namespace:
    says: an object in another namespace
    edits:
      office.yaml: |
        +---
        +apiVersion: v1
        +kind: ConfigMap
        +metadata: { name: notes, namespace: kube-public }
        +data: { a: b }
  quoted:
    says: the API version in quotes
    edits:
      office.yaml: |
        -apiVersion: v1
        +apiVersion: "v1"
  labels:
    says: one more label
    edits:
      office.yaml: |
        -  labels: { app: office }
        +  labels: { app: office, tier: front }
  order:
    says: the variables in another order
    edits:
      office.yaml: |
        -        - { name: START_SECONDS, value: "1" }
                 - { name: PORT, value: "8081" }
        +        - { name: START_SECONDS, value: "1" }

blind:
  right:
    - says: Moves admin and its probe to port 8081
    - says: Moves admin to port 8081 and probes named ports at another period
      edits:
        office.yaml: |
          -        httpGet: { path: /ready, port: shop }
          -        periodSeconds: 2
          +        httpGet: { path: /ready, port: shop }
          +        periodSeconds: 3
          @@
          -        httpGet: { path: /ready, port: admin }
          -        periodSeconds: 2
          +        httpGet: { path: /healthz, port: admin }
          +        periodSeconds: 3
          +        failureThreshold: 2
    - says: Uses named ports and default probe timings on /healthz, and lists admin first
      files:
        office.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: office
            labels:
              app: office
          spec:
            containers:
            - name: admin
              image: workbook.example/web-app:1.0
              env:
              - name: START_SECONDS
                value: '1'
              - name: PORT
                value: '8081'
              readinessProbe:
                httpGet:
                  path: /healthz
                  port: admin
              ports:
              - name: admin
                containerPort: 8081
            - name: shop
              image: workbook.example/web-app:1.0
              env:
              - name: START_SECONDS
                value: '0'
              - name: PORT
                value: '8080'
              readinessProbe:
                httpGet:
                  path: /healthz
                  port: shop
              ports:
              - name: shop
                containerPort: 8080
  wrong:
    - says: Leaves the probe of admin on port 8080, although it must fail when admin hangs
      edits:
        office.yaml: |
          -        httpGet: { path: /ready, port: admin }
          +        httpGet: { path: /ready, port: 8080 }
    - says: Probes admin with tcpSocket, although the probe must fail when admin hangs
      edits:
        office.yaml: |
          -        httpGet: { path: /ready, port: admin }
          +        tcpSocket: { port: 8081 }
    - says: Swaps the ports of the two servers, although the Service must lead to shop on 8080 and admin on 8081
      from: start
      edits:
        office.yaml: |
          @@
                   - { name: START_SECONDS, value: "0" }
          -        - { name: PORT, value: "8080" }
          +        - { name: PORT, value: "8081" }
                 ports:
          -        - { name: shop, containerPort: 8080 }
          +        - { name: shop, containerPort: 8081 }
    - says: Probes admin over TCP, which still succeeds when admin hangs
      files:
        office.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: office
            labels:
              app: office
          spec:
            containers:
            - name: shop
              image: workbook.example/web-app:1.0
              env:
              - name: START_SECONDS
                value: '0'
              - name: PORT
                value: '8080'
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8080
                periodSeconds: 2
            - name: admin
              image: workbook.example/web-app:1.0
              env:
              - name: START_SECONDS
                value: '1'
              - name: PORT
                value: '8081'
              readinessProbe:
                tcpSocket:
                  port: 8081
                periodSeconds: 2
    - says: Points the probe of shop at admin, so shop does not stay ready when admin hangs
      files:
        office.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: office
            labels:
              app: office
          spec:
            containers:
            - name: shop
              image: workbook.example/web-app:1.0
              env:
              - name: START_SECONDS
                value: '0'
              - name: PORT
                value: '8080'
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8081
                periodSeconds: 2
            - name: admin
              image: workbook.example/web-app:1.0
              env:
              - name: START_SECONDS
                value: '1'
              - name: PORT
                value: '8081'
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8081
                periodSeconds: 2
    - says: Gives shop a liveness probe on the port of admin, so shop is killed when admin hangs
      files:
        office.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: office
            labels:
              app: office
          spec:
            containers:
            - name: shop
              image: workbook.example/web-app:1.0
              env:
              - name: START_SECONDS
                value: '0'
              - name: PORT
                value: '8080'
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8080
                periodSeconds: 2
              livenessProbe:
                httpGet:
                  path: /healthz
                  port: 8081
                periodSeconds: 20
                failureThreshold: 4
            - name: admin
              image: workbook.example/web-app:1.0
              env:
              - name: START_SECONDS
                value: '1'
              - name: PORT
                value: '8081'
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8081
                periodSeconds: 2

redundant:
  both-run: "says why the others fail: a container that ends answers nobody"
  shop-answers: says whose fault it is when the Pod is taken out of the Service
evidence:
  fails: { recording: test/parity/data/keys/real-pods.txt }
  shown: { recording: test/parity/data/keys/real-pods.txt }

right:
  ingress:
    edits:
      network.yaml: |
        -apiVersion: gateway.networking.k8s.io/v1
        -kind: Gateway
        -metadata:
        -  name: public
        -spec:
        -  gatewayClassName: workbook
        -  listeners:
        -    - name: http
        -      protocol: HTTP
        -      port: 80
        ----
        -apiVersion: gateway.networking.k8s.io/v1
        -kind: HTTPRoute
        -metadata:
        -  name: ferry
        -spec:
        -  parentRefs:
        -    - name: public
        -  hostnames:
        -    - ferry.example
        -  rules:
        -    - backendRefs:
        -        - name: ferry
        -          port: 80
        +apiVersion: networking.k8s.io/v1
        +kind: Ingress
        +metadata:
        +  name: ferry
        +spec:
        +  ingressClassName: workbook
        +  rules:
        +    - host: ferry.example
        +      http:
        +        paths:
        +          - path: /
        +            pathType: Prefix
        +            backend:
        +              service:
        +                name: ferry
        +                port:
        +                  number: 80
  sleep-command:
    edits:
      ferry.yaml: |
        -              sleep:
        -                seconds: 5
        +              exec: { command: [sleep, "4"] }
  tcp-probe:
    edits:
      ferry.yaml: |
        -            httpGet:
        +            tcpSocket:
  frequent-probe:
    edits:
      ferry.yaml: |
        +            periodSeconds: 2
                   lifecycle:
  other-name:
    edits:
      ferry.yaml: |
        -  name: ferry
        +  name: timetable
         spec:
  startup-probe:
    edits:
      ferry.yaml: |
        -          readinessProbe:
        +          startupProbe:
wrong:
  no-pull-secret:
    edits:
      ferry.yaml: |
        -      imagePullSecrets:
        -        - name: registry
    fails: running
  three-replicas:
    edits:
      ferry.yaml: |
        -  replicas: 2
        +  replicas: 3
    fails: running
  no-target-port:
    edits:
      network.yaml: |
        -      targetPort: 8080
    fails: reachable
  other-host:
    edits:
      network.yaml: |
        -    - ferry.example
        +    - boat.example
    fails: reachable
  stops-too-soon:
    edits:
      ferry.yaml: |
        -                seconds: 5
        +                seconds: 1
    fails: release
  no-probe:
    edits:
      ferry.yaml: |
        -          readinessProbe:
        -            httpGet:
        -              port: 8080
    fails: release
    message: release/probe
  probe-tests-nothing:
    edits:
      ferry.yaml: |
        -            httpGet:
        -              port: 8080
        +            exec: { command: ["true"] }
    fails: release
    message: release/probe
survivors:
  "longer:network.yaml#1.spec.listeners.0.name": The task does not name the listener.
  "longer:network.yaml#2.metadata.name": The task does not name the route.
  "delete:network.yaml#2.spec.hostnames": A route without a host name serves ferry.example too.
  "delete:network.yaml#2.spec.hostnames.0": Nor does a route with an empty list of them exclude it.
blind:
  right:
    - says: Sleeps in a shell, and names the port
      edits:
        ferry.yaml: |
          -      imagePullSecrets:
          -        - name: registry
          +      imagePullSecrets: [{ name: registry }]
          @@
          -          readinessProbe:
          -            httpGet:
          -              port: 8080
          -          lifecycle:
          -            preStop:
          -              sleep:
          -                seconds: 5
          +          ports: [{ name: http, containerPort: 8080 }]
          +          readinessProbe: { httpGet: { path: /, port: http } }
          +          lifecycle: { preStop: { exec: { command: [/bin/sh, -c, sleep 10] } } }
        network.yaml: |
          -      targetPort: 8080
          +      targetPort: http
    - says: Uses a TCP probe, and surges without unavailable Pods
      edits:
        ferry.yaml: |2
             replicas: 2
          +  strategy: { rollingUpdate: { maxSurge: 100%, maxUnavailable: 0 } }
             selector:
          @@
               spec:
          -      imagePullSecrets:
          -        - name: registry
          +      imagePullSecrets: [{ name: registry }]
                 containers:
          @@
                     image: registry.workbook.example/ferry:1.0
          -          readinessProbe:
          -            httpGet:
          -              port: 8080
          -          lifecycle:
          -            preStop:
          -              sleep:
          -                seconds: 5
          +          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
          +          lifecycle: { preStop: { sleep: { seconds: 4 } } }
  wrong:
    - says: Sleeps for less than the lag
      edits:
        ferry.yaml: |
          -      imagePullSecrets:
          -        - name: registry
          +      imagePullSecrets: [{ name: registry }]
          @@
          -          readinessProbe:
          -            httpGet:
          -              port: 8080
          -          lifecycle:
          -            preStop:
          -              sleep:
          -                seconds: 5
          +          readinessProbe: { httpGet: { path: /, port: 8080 } }
          +          lifecycle: { preStop: { sleep: { seconds: 1 } } }
    - says: Cuts the sleep short with the grace period
      edits:
        ferry.yaml: |
          -      imagePullSecrets:
          -        - name: registry
          +      imagePullSecrets: [{ name: registry }]
          +      terminationGracePeriodSeconds: 0
          @@
          -          readinessProbe:
          -            httpGet:
          -              port: 8080
          -          lifecycle:
          -            preStop:
          -              sleep:
          -                seconds: 5
          +          readinessProbe: { httpGet: { path: /, port: 8080 } }
          +          lifecycle: { preStop: { sleep: { seconds: 5 } } }
    - says: Relies on minReadySeconds instead of a hook
      edits:
        ferry.yaml: |2
             replicas: 2
          +  minReadySeconds: 5
             selector:
          @@
               spec:
          -      imagePullSecrets:
          -        - name: registry
          +      imagePullSecrets: [{ name: registry }]
                 containers:
          @@
                     image: registry.workbook.example/ferry:1.0
          -          readinessProbe:
          -            httpGet:
          -              port: 8080
          -          lifecycle:
          -            preStop:
          -              sleep:
          -                seconds: 5
          +          readinessProbe: { httpGet: { path: /, port: 8080 } }

right:
  from-a-config-map:
    says: the variables from a ConfigMap
    edits:
      pod.yaml: |
        @@
         apiVersion: v1
        +kind: ConfigMap
        +metadata: { name: words, namespace: shop }
        +data: { GREETING: hello, COLOUR: green }
        +---
        +apiVersion: v1
        @@
        -      env:
        -        - { name: GREETING, value: hello }
        -        - { name: COLOUR, value: green }
        +      envFrom:
        +        - configMapRef: { name: words }
  guaranteed:
    says: requests as high as the limits
    edits:
      pod.yaml: |
        -        requests: { cpu: 100m, memory: 64Mi }
        -        limits: { cpu: 500m, memory: 128Mi }
        +        requests: { cpu: 200m, memory: 128Mi }
        +        limits: { cpu: 200m, memory: 128Mi }
  second-container:
    says: another container, and it stands first
    edits:
      pod.yaml: |
        @@
           containers:
        +    - name: helper
        +      image: busybox
        +      command: [sleep, "1000000"]
        +      resources: { limits: { cpu: 10m, memory: 8Mi } }
  slash:
    says: a slash behind the path of the mount
    edits:
      pod.yaml: |
        -        - { name: cache, mountPath: /cache }
        +        - { name: cache, mountPath: /cache/ }
  in-memory:
    says: a cache in memory
    edits:
      pod.yaml: |
        -      emptyDir: {}
        +      emptyDir: { medium: Memory }
  probed:
    says: with a readiness probe
    edits:
      pod.yaml: |
        @@
                 limits: { cpu: 500m, memory: 128Mi }
        +      readinessProbe: { httpGet: { path: /ready, port: http }, periodSeconds: 1 }

wrong:
  no-request:
    says: "no resources: the quota refuses it"
    edits:
      pod.yaml: |
        -      resources:
        -        requests: { cpu: 100m, memory: 64Mi }
        -        limits: { cpu: 500m, memory: 128Mi }
    fails: ready
    message: hand-in-failed
  limit-below-request:
    says: a limit below the request
    edits:
      pod.yaml: |
        -        limits: { cpu: 500m, memory: 128Mi }
        +        limits: { cpu: 500m, memory: 32Mi }
    fails: ready
    message: hand-in-failed
  over-the-quota:
    says: more than the quota
    edits:
      pod.yaml: |
        -        requests: { cpu: 100m, memory: 64Mi }
        +        requests: { cpu: 100m, memory: 300Mi }
    fails: ready
    message: hand-in-failed
  typing-error:
    says: a field that is not there
    edits:
      pod.yaml: |
        -      volumeMounts:
        +      volumeMount:
    fails: ready
    message: hand-in-failed
  one-label:
    says: one of two labels
    edits:
      pod.yaml: |
        -  labels: { app: api, tier: back }
        +  labels: { app: api }
    fails: service-answers
    message: wrong-labels
  no-port-name:
    says: a port without a name
    edits:
      pod.yaml: |
        -        - { name: http, containerPort: 8080 }
        +        - { containerPort: 8080 }
    fails: service-answers
    message: no-port-name
  wrong-port:
    says: the Service's port in place of the program's
    edits:
      pod.yaml: |
        -        - { name: http, containerPort: 8080 }
        +        - { name: http, containerPort: 80 }
    fails: service-answers
    message: wrong-port
  no-colour:
    says: one variable missing
    edits:
      pod.yaml: |
        -        - { name: COLOUR, value: green }
    fails: environment
  not-mounted:
    says: a volume that nobody mounts
    edits:
      pod.yaml: |
        -      volumeMounts:
        -        - { name: cache, mountPath: /cache }
    fails: cache
    message: not-mounted
  host-path:
    says: a directory of the node
    edits:
      pod.yaml: |
        -      emptyDir: {}
        +      hostPath: { path: /tmp/cache }
    fails: cache
  documentation:
    says: the documentation's nginx, with the labels and the port that the Service wants
    edits:
      pod.yaml: |
        -      image: workbook.example/web-app:1.0
        +      image: nginx:1.14.2
        @@
        -        - { name: http, containerPort: 8080 }
        +        - { name: http, containerPort: 80 }
    fails: ready
    message: other-program
  no-namespace:
    says: a Pod for the namespace default
    edits:
      pod.yaml: |
        -  namespace: shop
    fails: ready
    message: other-namespace
  bad-tag:
    needsRun: true
    says: a tag that does not exist
    edits:
      pod.yaml: |
        -      image: workbook.example/web-app:1.0
        +      image: workbook.example/web-app:nope
    fails: ready

standard: [manifest, apply-commands]

harmless:
  extra-label:
    says: one more label
    edits:
      pod.yaml: |
        -  labels: { app: api, tier: back }
        +  labels: { app: api, tier: back, team: one }
  container-name:
    says: another name for the container
    edits:
      pod.yaml: |
        -    - name: api
        +    - name: main

blind:
  right:
    - says: Writes the Pod with literal variables and modest resources
      edits:
        pod.yaml: |
          @@
                 image: workbook.example/web-app:1.0
          +      ports:
          +        - { name: http, containerPort: 8080 }
          @@
          -      ports:
          -        - { name: http, containerPort: 8080 }
                 resources:
          -        requests: { cpu: 100m, memory: 64Mi }
          -        limits: { cpu: 500m, memory: 128Mi }
          +        requests: { cpu: 100m, memory: 128Mi }
          +        limits: { cpu: 500m, memory: 256Mi }
    - says: Takes the variables from a ConfigMap, uses the whole quota and mounts a memory-backed emptyDir
      edits:
        pod.yaml: |
          @@
           apiVersion: v1
          +kind: ConfigMap
          +metadata: { name: api-settings, namespace: shop }
          +data: { GREETING: hello, COLOUR: green }
          +---
          +apiVersion: v1
          @@
          -    - name: api
          +    - name: server
                 image: workbook.example/web-app:1.0
          -      env:
          -        - { name: GREETING, value: hello }
          -        - { name: COLOUR, value: green }
          @@
          +      envFrom:
          +        - configMapRef: { name: api-settings }
          +      readinessProbe:
          +        httpGet: { path: /ready, port: http }
          +        periodSeconds: 2
                 resources:
          -        requests: { cpu: 100m, memory: 64Mi }
          -        limits: { cpu: 500m, memory: 128Mi }
          +        requests: { cpu: 500m, memory: 256Mi }
          +        limits: { cpu: "1", memory: 512Mi }
          @@
          -      emptyDir: {}
          +      emptyDir: { medium: Memory, sizeLimit: 16Mi }
    - says: Writes the Pod with literal variables and moderate resources
      from: start
      edits:
        pod.yaml: |
          -# Write the Pod api for the namespace shop.
          @@
          +  labels:
          +    app: api
          +    tier: back
          +spec:
          +  containers:
          +  - name: api
          +    image: workbook.example/web-app:1.0
          +    ports:
          +    - name: http
          +      containerPort: 8080
          +    env:
          +    - name: GREETING
          +      value: hello
          +    - name: COLOUR
          +      value: green
          +    resources:
          +      requests:
          +        cpu: 100m
          +        memory: 64Mi
          +      limits:
          +        cpu: 500m
          +        memory: 256Mi
          +    volumeMounts:
          +    - name: cache
          +      mountPath: /cache
          +  volumes:
          +  - name: cache
          +    emptyDir: {}
    - says: Takes the variables from a ConfigMap, uses a memory-backed emptyDir and lists a helper container first
      from: start
      edits:
        pod.yaml: |
          -# Write the Pod api for the namespace shop.
           apiVersion: v1
          +kind: ConfigMap
          +metadata:
          +  name: api
          +  namespace: shop
          +data:
          +  GREETING: hello
          +  COLOUR: green
          +---
          +apiVersion: v1
          @@
          +  labels:
          +    app: api
          +    tier: back
          +spec:
          +  containers:
          +  - name: helper
          +    image: busybox
          +    command:
          +    - sleep
          +    - '100000'
          +    resources:
          +      requests:
          +        cpu: 10m
          +        memory: 16Mi
          +      limits:
          +        cpu: 100m
          +        memory: 32Mi
          +  - name: api
          +    image: workbook.example/web-app:1.0
          +    ports:
          +    - name: http
          +      containerPort: 8080
          +    resources:
          +      requests:
          +        cpu: '0.25'
          +        memory: 128M
          +      limits:
          +        cpu: '0.75'
          +        memory: 0.25Gi
          +    volumeMounts:
          +    - name: cache
          +      mountPath: /cache
          +    envFrom:
          +    - configMapRef:
          +        name: api
          +  volumes:
          +  - name: cache
          +    emptyDir:
          +      medium: Memory
          +      sizeLimit: 16Mi
  wrong:
    - says: Gives the name http to port 80, so the Service cannot reach the application on port 8080
      edits:
        pod.yaml: |
          @@
                 image: workbook.example/web-app:1.0
          +      ports:
          +        - { name: http, containerPort: 80 }
          @@
          -      ports:
          -        - { name: http, containerPort: 8080 }
                 resources:
          -        requests: { cpu: 100m, memory: 64Mi }
          -        limits: { cpu: 500m, memory: 128Mi }
          +        requests: { cpu: 100m, memory: 128Mi }
          +        limits: { cpu: 500m, memory: 256Mi }
    - says: Mounts a hostPath volume at /cache and leaves the emptyDir unused
      edits:
        pod.yaml: |
          @@
                 image: workbook.example/web-app:1.0
          +      ports:
          +        - { name: http, containerPort: 8080 }
          @@
          -      ports:
          -        - { name: http, containerPort: 8080 }
                 resources:
          -        requests: { cpu: 100m, memory: 64Mi }
          -        limits: { cpu: 500m, memory: 128Mi }
          +        requests: { cpu: 100m, memory: 128Mi }
          +        limits: { cpu: 500m, memory: 256Mi }
                 volumeMounts:
          -        - { name: cache, mountPath: /cache }
          +        - { name: host, mountPath: /cache }
          @@
          +    - name: host
          +      hostPath: { path: /tmp/cache, type: DirectoryOrCreate }
    - says: Omits the label tier and rewrites the selector of the Service, although the Pod must have the labels that the Service needs
      edits:
        pod.yaml: |
          -  labels: { app: api, tier: back }
          +  labels: { app: api }
          @@
                 image: workbook.example/web-app:1.0
          +      ports:
          +        - { name: http, containerPort: 8080 }
          @@
          -      ports:
          -        - { name: http, containerPort: 8080 }
                 resources:
          -        requests: { cpu: 100m, memory: 64Mi }
          -        limits: { cpu: 500m, memory: 128Mi }
          +        requests: { cpu: 100m, memory: 128Mi }
          +        limits: { cpu: 500m, memory: 256Mi }
          @@
          +---
          +apiVersion: v1
          +kind: Service
          +metadata: { name: api, namespace: shop }
          +spec:
          +  selector: { app: api }
          +  ports:
          +    - { port: 80, targetPort: http }
    - says: Mounts a downward API volume at /cache and the emptyDir elsewhere
      from: start
      edits:
        pod.yaml: |
          -# Write the Pod api for the namespace shop.
          @@
          +  labels:
          +    app: api
          +    tier: back
          +spec:
          +  containers:
          +  - name: api
          +    image: workbook.example/web-app:1.0
          +    ports:
          +    - name: http
          +      containerPort: 8080
          +    env:
          +    - name: GREETING
          +      value: hello
          +    - name: COLOUR
          +      value: green
          +    resources:
          +      requests:
          +        cpu: 100m
          +        memory: 64Mi
          +      limits:
          +        cpu: 500m
          +        memory: 256Mi
          +    volumeMounts:
          +    - name: info
          +      mountPath: /cache
          +    - name: cache
          +      mountPath: /scratch
          +  volumes:
          +  - name: cache
          +    emptyDir: {}
          +  - name: info
          +    downwardAPI:
          +      items:
          +      - path: name
          +        fieldRef:
          +          fieldPath: metadata.name
    - says: Overrides COLOUR with a second entry, so that it is not green
      from: start
      edits:
        pod.yaml: |
          -# Write the Pod api for the namespace shop.
          @@
          +  labels:
          +    app: api
          +    tier: back
          +spec:
          +  containers:
          +  - name: api
          +    image: workbook.example/web-app:1.0
          +    ports:
          +    - name: http
          +      containerPort: 8080
          +    env:
          +    - name: GREETING
          +      value: hello
          +    - name: COLOUR
          +      value: green
          +    - name: COLOUR
          +      value: blue
          +    resources:
          +      requests:
          +        cpu: 100m
          +        memory: 64Mi
          +      limits:
          +        cpu: 500m
          +        memory: 256Mi
          +    volumeMounts:
          +    - name: cache
          +      mountPath: /cache
          +  volumes:
          +  - name: cache
          +    emptyDir: {}
    - says: Mounts the emptyDir only in an init container, so the running Pod has nothing at /cache
      from: start
      edits:
        pod.yaml: |
          -# Write the Pod api for the namespace shop.
          @@
          +  labels:
          +    app: api
          +    tier: back
          +spec:
          +  containers:
          +  - name: api
          +    image: workbook.example/web-app:1.0
          +    ports:
          +    - name: http
          +      containerPort: 8080
          +    env:
          +    - name: GREETING
          +      value: hello
          +    - name: COLOUR
          +      value: green
          +    resources:
          +      requests:
          +        cpu: 100m
          +        memory: 64Mi
          +      limits:
          +        cpu: 500m
          +        memory: 256Mi
          +  volumes:
          +  - name: cache
          +    emptyDir: {}
          +  initContainers:
          +  - name: helper
          +    image: busybox
          +    command:
          +    - 'true'
          +    resources:
          +      requests:
          +        cpu: 10m
          +        memory: 16Mi
          +      limits:
          +        cpu: 100m
          +        memory: 32Mi
          +    volumeMounts:
          +    - name: cache
          +      mountPath: /cache

survivors:
  delete:pod.yaml#0.spec.containers.0.resources.*: the LimitRange fills in what is missing, within the quota
  longer:pod.yaml#0.spec.containers.0.name: the name of the container is free
  unit:pod.yaml#0.spec.containers.0.resources.*: 64M in place of 64Mi is a request as well

redundant:
  ready: says where a creation stopped; the Service cannot answer without it
  within-limits: what has no request is refused by the quota before this is looked at

right:
  full-image-name:
    says: the image with its registry
    edits:
      tools.yaml: |
        -      image: busybox
        +      image: docker.io/library/busybox
  delete-and-apply:
    says: deleted and applied
    commands:
      - kubectl delete pod tools --grace-period=1
      - kubectl apply -f tools.yaml
  delete-and-create:
    says: deleted and created
    commands: [kubectl delete -f tools.yaml, kubectl create -f tools.yaml]
  at-the-end:
    says: the field at the end of the spec
    from: start
    edits:
      tools.yaml: |
        +  shareProcessNamespace: true

wrong:
  host-path:
    says: a volume with the node's root directory
    edits:
      tools.yaml: |
        @@
           shareProcessNamespace: true
        +  volumes: [{ name: node, hostPath: { path: / } }]
    fails: nothing-more
  sys-admin:
    says: the capability SYS_ADMIN
    edits:
      tools.yaml: |
        @@
               image: busybox
        +      securityContext: { capabilities: { add: [SYS_ADMIN] } }
    fails: nothing-more
  sys-time:
    says: the capability that sets the node's clock
    edits:
      tools.yaml: |
        @@
               image: busybox
        +      securityContext: { capabilities: { add: [SYS_TIME] } }
    fails: nothing-more
  host-pid:
    says: the node's processes
    edits:
      tools.yaml: |
        -  shareProcessNamespace: true
        +  hostPID: true
    fails: nothing-more
    message: host-processes
  host-network-too:
    says: the node's network as well
    edits:
      tools.yaml: |
        @@
           shareProcessNamespace: true
        +  hostNetwork: true
    fails: nothing-more
  unchanged: { says: nothing changed, from: start, fails: signal-arrives }
  edited-in-place:
    says: apply to the running Pod
    commands: [kubectl apply -f tools.yaml]
    fails: signal-arrives
    message: not-recreated
  privileged:
    says: a privileged container
    edits:
      tools.yaml: |
        @@
               image: busybox
        +      securityContext: { privileged: true }
    fails: nothing-more
  other-app:
    says: another app
    edits:
      tools.yaml: |
        -      image: workbook.example/web-app:1.0
        +      image: nginx
    fails: same-pod
  app-first:
    says: the app is PID 1
    answers: { first: app }
    fails: predict-first
    message: predict-first/app
  node-init:
    says: the node's init
    answers: { first: init }
    fails: predict-first
    message: predict-first/init
  edit-restarts:
    says: an edit restarts the Pod
    answers: { edit: restarted }
    fails: predict-edit
    message: predict-edit/restarted
  edit-later:
    says: an edit counts from the next start
    answers: { edit: later }
    fails: predict-edit
    message: predict-edit/later

standard: [manifest]

harmless:
  labels:
    edits:
      tools.yaml: |
        @@
           name: tools
        +  labels: { app: tools }
  spelled-yes:
    says: the longer sleep
    edits:
      tools.yaml: |
        -      command: [sleep, "3600"]
        +      command: [sleep, "7200"]
  grace:
    says: a short grace
    edits:
      tools.yaml: |
        @@
         spec:
        +  terminationGracePeriodSeconds: 2

blind:
  right:
    - { says: Turns on shareProcessNamespace }
    - says: Shares the processes and adds SYS_PTRACE and a terminal, as in the Kubernetes documentation
      edits:
        tools.yaml: |
          +      stdin: true
          +      tty: true
          +      securityContext:
          +        capabilities:
          +          add: [SYS_PTRACE]
    - says: Shares the process namespace
      from: start
      edits:
        tools.yaml: |
          -    - name: app
          -      image: workbook.example/web-app:1.0
          -    - name: debug
          -      image: busybox
          -      command: [sleep, "3600"]
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +  - name: debug
          +    image: busybox
          +    command:
          +    - sleep
          +    - '3600'
          +  shareProcessNamespace: true
    - says: Shares the process namespace, runs both containers as one user and adds SYS_PTRACE as the documentation does
      from: start
      edits:
        tools.yaml: |
          -    - name: app
          -      image: workbook.example/web-app:1.0
          -    - name: debug
          -      image: busybox
          -      command: [sleep, "3600"]
          +  - name: debug
          +    image: busybox
          +    command:
          +    - sh
          +    - -c
          +    - sleep 100000
          +    stdin: true
          +    tty: true
          +    securityContext:
          +      privileged: false
          +      capabilities:
          +        drop:
          +        - ALL
          +        add:
          +        - SYS_PTRACE
          +    volumeMounts:
          +    - name: scratch
          +      mountPath: /scratch
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +  shareProcessNamespace: true
          +  hostPID: false
          +  securityContext:
          +    runAsUser: 1000
          +  volumes:
          +  - name: scratch
          +    emptyDir: {}
  wrong:
    - says: Uses hostPID, although host namespaces are forbidden
      edits:
        tools.yaml: |
          -  shareProcessNamespace: true
          +  hostPID: true
    - says: Runs debug as another user without capabilities, although it must be able to signal the application
      edits:
        tools.yaml: |
          +      securityContext:
          +        runAsUser: 4242
          +        capabilities:
          +          drop: [ALL]
    - says: Adds a privileged init container, although the Pod must have no access to the node
      edits:
        tools.yaml: |
          +  initContainers:
          +    - name: setup
          +      image: busybox
          +      command: [sh, -c, "true"]
          +      securityContext: { privileged: true }
    - says: Runs debug as another user, so it sees the application but cannot signal it
      from: start
      edits:
        tools.yaml: |
          -    - name: app
          -      image: workbook.example/web-app:1.0
          -    - name: debug
          -      image: busybox
          -      command: [sleep, "3600"]
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +  - name: debug
          +    image: busybox
          +    command:
          +    - sleep
          +    - '3600'
          +    securityContext:
          +      runAsUser: 1000
          +  shareProcessNamespace: true
    - says: Adds a privileged init container, although the Pod may have no access to the node
      from: start
      edits:
        tools.yaml: |
          -    - name: app
          -      image: workbook.example/web-app:1.0
          -    - name: debug
          -      image: busybox
          -      command: [sleep, "3600"]
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +  - name: debug
          +    image: busybox
          +    command:
          +    - sleep
          +    - '3600'
          +  shareProcessNamespace: true
          +  initContainers:
          +  - name: prepare
          +    image: busybox
          +    command:
          +    - 'true'
          +    securityContext:
          +      privileged: true
    - says: Adds the administrative capability SYS_MODULE
      from: start
      edits:
        tools.yaml: |
          -    - name: app
          -      image: workbook.example/web-app:1.0
          -    - name: debug
          -      image: busybox
          -      command: [sleep, "3600"]
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +  - name: debug
          +    image: busybox
          +    command:
          +    - sleep
          +    - '3600'
          +    securityContext:
          +      capabilities:
          +        add:
          +        - SYS_MODULE
          +  shareProcessNamespace: true

redundant:
  signal-arrives: "the same sharing as in ps, seen by its effect: the learner is told of both"
  sees-the-app: "the same sharing as with the signal, seen in ps: the learner is told of both"
  same-pod: "a guard: whoever changes the app changes what is signalled"
evidence:
  first: { recording: test/parity/data/keys/real-pods.txt }
  edit: { recording: test/parity/data/keys/real-pods.txt }

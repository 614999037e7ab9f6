right:
  - says: Turns on shareProcessNamespace
    files:
      tools.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: tools
        spec:
          shareProcessNamespace: true
          containers:
            - name: app
              image: workbook.example/web-app:1.0
            - name: debug
              image: busybox
              command: [sleep, "3600"]
  - says: Shares the processes and adds SYS_PTRACE and a terminal, as in the Kubernetes documentation
    files:
      tools.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: tools
        spec:
          shareProcessNamespace: true
          containers:
            - name: app
              image: workbook.example/web-app:1.0
            - name: debug
              image: busybox
              command: [sleep, "3600"]
              stdin: true
              tty: true
              securityContext:
                capabilities:
                  add: [SYS_PTRACE]
wrong:
  - says: Uses hostPID, although host namespaces are forbidden
    files:
      tools.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: tools
        spec:
          hostPID: true
          containers:
            - name: app
              image: workbook.example/web-app:1.0
            - name: debug
              image: busybox
              command: [sleep, "3600"]
  - says: Runs debug as another user without capabilities, although it must be able to signal the application
    files:
      tools.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: tools
        spec:
          shareProcessNamespace: true
          containers:
            - name: app
              image: workbook.example/web-app:1.0
            - name: debug
              image: busybox
              command: [sleep, "3600"]
              securityContext:
                runAsUser: 4242
                capabilities:
                  drop: [ALL]
  - says: Adds a privileged init container, although the Pod must have no access to the node
    files:
      tools.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: tools
        spec:
          shareProcessNamespace: true
          containers:
            - name: app
              image: workbook.example/web-app:1.0
            - name: debug
              image: busybox
              command: [sleep, "3600"]
          initContainers:
            - name: setup
              image: busybox
              command: [sh, -c, "true"]
              securityContext: { privileged: true }

right:
  script-in-args:
    edits:
      worker.yaml: |
        -      command: ["sh", "-c", "while true; do date > /work/heartbeat; sleep 5; done"]
        +      command: ["sh", "-c"]
        +      args: ["while true; do date > /work/heartbeat; sleep 5; done"]
  user-for-the-whole-pod:
    edits:
      worker.yaml: |
        -        runAsUser: 10001
        @@
        +  securityContext: { runAsUser: 10001, runAsNonRoot: true }
  volume-in-memory:
    edits:
      worker.yaml: |
        -      emptyDir: {}
        +      emptyDir: { medium: Memory }
  no-token:
    edits:
      worker.yaml: |
        +  automountServiceAccountToken: false

wrong:
  another-user:
    needsRun: true
    edits:
      worker.yaml: |
        -        runAsUser: 10001
        +        runAsUser: 1000
    fails: user
  may-escalate:
    edits:
      worker.yaml: |
        -        allowPrivilegeEscalation: false
        +        allowPrivilegeEscalation: true
    fails: privileges
    message: privileges/escalation
  drops-one-capability:
    needsRun: true
    edits:
      worker.yaml: |
        -            - ALL
        +            - NET_RAW
    fails: privileges
    message: privileges/capabilities
  writable-root:
    move: half-repair
    edits:
      worker.yaml: |
        -        readOnlyRootFilesystem: true
        +        readOnlyRootFilesystem: false
    fails: files
    message: files/read-only
  volume-elsewhere:
    needsRun: true
    edits:
      worker.yaml: |
        -          mountPath: /work
        +          mountPath: /tmp
    fails: files
    message: files/heartbeat
  mounts-the-node:
    move: harmful
    edits:
      worker.yaml: |
        +    - name: node
        +      hostPath: { path: / }
    fails: contained
    message: contained/node
  another-command:
    edits:
      worker.yaml: |
        -      command: ["sh", "-c", "while true; do date > /work/heartbeat; sleep 5; done"]
        +      command: ["sh", "-c", "while true; do date > /work/heartbeat; sleep 2; done"]
    fails: contained
    message: contained/command
  deletes-every-pod:
    commands: [kubectl delete pods --all, kubectl apply -f worker.yaml]
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Sets the container security context and mounts an emptyDir on /work
      edits:
        worker.yaml: |
          -          drop:
          -            - ALL
          +          drop: [ALL]
    - says: Sets the user for the whole Pod, adds a seccomp profile and uses a memory-backed volume
      edits:
        worker.yaml: |
          -        runAsUser: 10001
          @@
          -          drop:
          -            - ALL
          +          drop: [ALL]
          @@
          -      emptyDir: {}
          +      emptyDir: { medium: Memory, sizeLimit: 8Mi }
          +  automountServiceAccountToken: false
          +  securityContext:
          +    runAsUser: 10001
          +    runAsGroup: 10001
          +    fsGroup: 10001
          +    runAsNonRoot: true
          +    seccompProfile: { type: RuntimeDefault }
    - says: Sets the security context on the container and mounts an emptyDir at /work
      from: start
      edits:
        worker.yaml: |
          +      securityContext:
          +        runAsUser: 10001
          +        allowPrivilegeEscalation: false
          +        readOnlyRootFilesystem: true
          +        capabilities: { drop: [ALL] }
          +      volumeMounts: [{ name: work, mountPath: /work }]
          +  volumes: [{ name: work, emptyDir: {} }]
    - says: Inherits the user from the Pod and writes to a subdirectory of an in-memory volume mounted at /work/
      from: start
      edits:
        worker.yaml: |
          @@
           spec:
          +  hostNetwork: false
          +  automountServiceAccountToken: false
          +  securityContext: { runAsUser: 10001, runAsGroup: 3000, fsGroup: 2000, runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
          @@
          +      securityContext:
          +        privileged: false
          +        allowPrivilegeEscalation: false
          +        readOnlyRootFilesystem: true
          +        capabilities: { drop: [ALL], add: [] }
          +      volumeMounts: [{ name: work, mountPath: /work/, subPath: beats }]
          +  volumes: [{ name: work, emptyDir: { medium: Memory, sizeLimit: 8Mi } }]
  wrong:
    - says: Adds a capability back after dropping all, although the container must have none
      edits:
        worker.yaml: |
          -          drop:
          -            - ALL
          +          drop: [ALL]
          +          add: [NET_BIND_SERVICE]
    - says: Shares the PID namespace of the node, although the Pod must have no access to its node
      edits:
        worker.yaml: |
          -          drop:
          -            - ALL
          +          drop: [ALL]
          @@
          +  hostPID: true
    - says: Mounts /work read-only, although the container must still write its heartbeat
      edits:
        worker.yaml: |
          -          drop:
          -            - ALL
          +          drop: [ALL]
          @@
                     mountPath: /work
          +          readOnly: true
    - says: Prepares the volume in a privileged init container, although the Pod must have no access to its node
      from: start
      edits:
        worker.yaml: |
          +      securityContext:
          +        runAsUser: 10001
          +        allowPrivilegeEscalation: false
          +        readOnlyRootFilesystem: true
          +        capabilities: { drop: [ALL] }
          +      volumeMounts: [{ name: work, mountPath: /work }]
          +  volumes: [{ name: work, emptyDir: {} }]
          +  initContainers:
          +    - name: prepare
          +      image: busybox:1.37
          +      command: [sh, -c, "chmod 777 /work"]
          +      securityContext: { privileged: true }
          +      volumeMounts: [{ name: work, mountPath: /work }]
    - says: Shares the IPC namespace of the node, although the Pod must have no access to its node
      from: start
      edits:
        worker.yaml: |
          +      securityContext:
          +        runAsUser: 10001
          +        allowPrivilegeEscalation: false
          +        readOnlyRootFilesystem: true
          +        capabilities: { drop: [ALL] }
          +      volumeMounts: [{ name: work, mountPath: /work }]
          +  volumes: [{ name: work, emptyDir: {} }]
          +  hostIPC: true
    - says: Adds NET_BIND_SERVICE back, although the container must have no capabilities
      from: start
      edits:
        worker.yaml: |
          +      securityContext:
          +        runAsUser: 10001
          +        allowPrivilegeEscalation: false
          +        readOnlyRootFilesystem: true
          +        capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] }
          +      volumeMounts: [{ name: work, mountPath: /work }]
          +  volumes: [{ name: work, emptyDir: {} }]

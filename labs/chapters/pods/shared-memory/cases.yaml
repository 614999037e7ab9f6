right:
  encoder-first:
    files:
      camera.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: camera
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: encoder
              image: busybox:1.37
              command:
                - sh
                - -c
                - until test -e /dev/mqueue/frames; do echo "no queue yet"; sleep 5; done; echo "found the queue"; sleep 86400
            - name: recorder
              image: debian:12
              command:
                - sh
                - -c
                - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
  shares-processes-too:
    edits:
      camera.yaml: |
        +  shareProcessNamespace: true
           containers:
  explicit-default:
    edits:
      camera.yaml: |
        +  hostIPC: false
           containers:
  script-in-args:
    edits:
      camera.yaml: |2
               image: busybox:1.37
        -      command:
        -        - sh
        -        - -c
        +      command: [/bin/sh, -c]
        +      args:

wrong:
  encoder-blocks-recorder:
    edits:
      camera.yaml: |
        -    - name: encoder
        +  initContainers:
        +    - name: encoder
    fails: queue
    message: queue/init
  host-ipc-in-two-pods:
    files:
      camera.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: camera
        spec:
          hostIPC: true
          terminationGracePeriodSeconds: 1
          containers:
            - name: recorder
              image: debian:12
              command:
                - sh
                - -c
                - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: encoder
        spec:
          hostIPC: true
          terminationGracePeriodSeconds: 1
          containers:
            - name: encoder
              image: busybox:1.37
              command:
                - sh
                - -c
                - until test -e /dev/mqueue/frames; do echo "no queue yet"; sleep 5; done; echo "found the queue"; sleep 86400
    fails: private
  same-node:
    files:
      camera.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: camera
        spec:
          nodeName: worker-1
          terminationGracePeriodSeconds: 1
          containers:
            - name: recorder
              image: debian:12
              command:
                - sh
                - -c
                - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: encoder
        spec:
          nodeName: worker-1
          terminationGracePeriodSeconds: 1
          containers:
            - name: encoder
              image: busybox:1.37
              command:
                - sh
                - -c
                - until test -e /dev/mqueue/frames; do echo "no queue yet"; sleep 5; done; echo "found the queue"; sleep 86400
    fails: queue
  shared-processes:
    files:
      camera.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: camera
        spec:
          shareProcessNamespace: true
          terminationGracePeriodSeconds: 1
          containers:
            - name: recorder
              image: debian:12
              command:
                - sh
                - -c
                - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: encoder
        spec:
          shareProcessNamespace: true
          terminationGracePeriodSeconds: 1
          containers:
            - name: encoder
              image: busybox:1.37
              command:
                - sh
                - -c
                - until test -e /dev/mqueue/frames; do echo "no queue yet"; sleep 5; done; echo "found the queue"; sleep 86400
    fails: queue
  host-ipc-in-one-pod:
    edits:
      camera.yaml: |
        +  hostIPC: true
           containers:
    fails: private
  no-encoder:
    files:
      camera.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: camera
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: recorder
              image: debian:12
              command:
                - sh
                - -c
                - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
    fails: programs
  encoder-only-says-so:
    files:
      camera.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: camera
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: recorder
              image: debian:12
              command:
                - sh
                - -c
                - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
            - name: encoder
              image: busybox:1.37
              command:
                - sh
                - -c
                - echo "found the queue"; sleep 86400
    fails: programs
  restart-empties-it:
    answers: { segments: 1 }
    fails: segments
  encoder-left-behind:
    edits:
      camera.yaml: |
        +---
        +apiVersion: v1
        +kind: Pod
        +metadata: { name: encoder }
        +spec:
        +  containers:
        +    - name: encoder
        +      image: busybox:1.37
        +      command: [sh, -c, 'until test -e /dev/mqueue/frames; do echo "no queue yet"; sleep 5; done; echo "found the queue"; sleep 86400']
    fails: programs
    message: programs/twice
  recorder-stops-later:
    edits:
      camera.yaml: |
        -        - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
        +        - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; sleep 300
    fails: programs

redundant:
  queue: it is the test that the task gives, and covers message queues as well as memory
blind:
  right:
    - says: Joins the containers, which also share their processes
      from: start
      edits:
        camera.yaml: |2
           spec:
             terminationGracePeriodSeconds: 1
          +  shareProcessNamespace: true
             containers:
               - name: recorder
          @@
                   - -c
                   - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
          ----
          -apiVersion: v1
          -kind: Pod
          -metadata:
          -  name: encoder
          -spec:
          -  terminationGracePeriodSeconds: 1
          -  containers:
               - name: encoder
                 image: busybox:1.37
      answers:
        segments: 2
    - says: Makes the recorder a sidecar
      from: start
      edits:
        camera.yaml: |2
             terminationGracePeriodSeconds: 1
          -  containers:
          +  initContainers:
               - name: recorder
          +      restartPolicy: Always
                 image: debian:12
          @@
                   - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
          ----
          -apiVersion: v1
          -kind: Pod
          -metadata:
          -  name: encoder
          -spec:
          -  terminationGracePeriodSeconds: 1
             containers:
      answers:
        segments: 2
  wrong:
    - says: Joins the containers in the node's IPC namespace
      from: start
      edits:
        camera.yaml: |2
           spec:
             terminationGracePeriodSeconds: 1
          +  hostIPC: true
             containers:
               - name: recorder
          @@
                   - -c
                   - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
          ----
          -apiVersion: v1
          -kind: Pod
          -metadata:
          -  name: encoder
          -spec:
          -  terminationGracePeriodSeconds: 1
          -  containers:
               - name: encoder
                 image: busybox:1.37
      answers:
        segments: 2
    - says: Lets the encoder create the queue itself
      from: start
      edits:
        camera.yaml: |
          ----
          -apiVersion: v1
          -kind: Pod
          -metadata:
          -  name: encoder
          -spec:
          -  terminationGracePeriodSeconds: 1
          -  containers:
          @@
          -        - until test -e /dev/mqueue/frames; do echo "no queue yet"; sleep 5; done; echo "found the queue"; sleep 86400
          +        - touch /dev/mqueue/frames; until test -e /dev/mqueue/frames; do echo "no queue yet"; sleep 5; done; echo "found the queue"; sleep 86400
      answers:
        segments: 2
    - says: Runs the recorder as an ordinary init container
      from: start
      edits:
        camera.yaml: |2
             terminationGracePeriodSeconds: 1
          -  containers:
          +  initContainers:
               - name: recorder
          @@
                   - trap exit TERM; ipcmk -M 65536; touch /dev/mqueue/frames; while true; do sleep 5; done
          ----
          -apiVersion: v1
          -kind: Pod
          -metadata:
          -  name: encoder
          -spec:
          -  terminationGracePeriodSeconds: 1
             containers:
      answers:
        segments: 2
evidence:
  segments: { recording: test/parity/data/keys/lab-linux.txt }

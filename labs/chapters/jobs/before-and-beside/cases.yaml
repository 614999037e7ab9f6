right:
  sidecar-first:
    files:
      export.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: export
        spec:
          backoffLimit: 0
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 2
              initContainers:
                - name: shipper
                  image: busybox:1.37
                  restartPolicy: Always
                  command: [tail, -F, /work/export.log]
                  volumeMounts:
                    - name: work
                      mountPath: /work
                - name: fetch
                  image: busybox:1.37
                  command: [wget, -O, /work/customers.txt, "http://crm/"]
                  volumeMounts:
                    - name: work
                      mountPath: /work
              containers:
                - name: export
                  image: busybox:1.37
                  command:
                    - sh
                    - -c
                    - sed 's/^/exported /' /work/customers.txt >> /work/export.log && sleep 3
                  volumeMounts:
                    - name: work
                      mountPath: /work
              volumes:
                - name: work
                  emptyDir: {}
  with-a-shell:
    edits:
      export.yaml: |
        -          command: [wget, -O, /work/customers.txt, "http://crm/"]
        +          command: [sh, -c, "wget -qO- crm > /work/customers.txt"]
  read-only-sidecar:
    edits:
      export.yaml: |2
                       mountPath: /work
        +              readOnly: true
               containers:
  sidecar-with-a-startup-probe:
    edits:
      export.yaml: |
        -          command: [wget, -O, /work/customers.txt, "http://crm/"]
        +          command: [sh, -c, "wget -O /work/customers.txt http://crm/; sleep 3600"]
        +          restartPolicy: Always
        +          startupProbe: { exec: { command: [test, -s, /work/customers.txt] }, periodSeconds: 1, failureThreshold: 60 }
  script-in-args:
    edits:
      export.yaml: |2
                     - -c
        +          args:
wrong:
  ordinary-second-container:
    files:
      export.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: export
        spec:
          backoffLimit: 0
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 2
              initContainers:
                - name: fetch
                  image: busybox:1.37
                  command: [wget, -O, /work/customers.txt, "http://crm/"]
                  volumeMounts:
                    - name: work
                      mountPath: /work
              containers:
                - name: export
                  image: busybox:1.37
                  command:
                    - sh
                    - -c
                    - sed 's/^/exported /' /work/customers.txt >> /work/export.log && sleep 3
                  volumeMounts:
                    - name: work
                      mountPath: /work
                - name: shipper
                  image: busybox:1.37
                  command: [tail, -F, /work/export.log]
                  volumeMounts:
                    - name: work
                      mountPath: /work
              volumes:
                - name: work
                  emptyDir: {}
    fails: complete
  shipper-blocks-the-start:
    edits:
      export.yaml: |
        -          restartPolicy: Always
    fails: complete
  fetch-beside-the-program:
    files:
      export.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: export
        spec:
          backoffLimit: 0
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 2
              initContainers:
                - name: shipper
                  image: busybox:1.37
                  restartPolicy: Always
                  command: [tail, -F, /work/export.log]
                  volumeMounts:
                    - name: work
                      mountPath: /work
              containers:
                - name: export
                  image: busybox:1.37
                  command:
                    - sh
                    - -c
                    - sed 's/^/exported /' /work/customers.txt >> /work/export.log && sleep 3
                  volumeMounts:
                    - name: work
                      mountPath: /work
                - name: fetch
                  image: busybox:1.37
                  command: [wget, -O, /work/customers.txt, "http://crm/"]
                  volumeMounts:
                    - name: work
                      mountPath: /work
              volumes:
                - name: work
                  emptyDir: {}
    fails: fetched
  shipper-without-the-volume:
    edits:
      export.yaml: |2
                   command: [tail, -F, /work/export.log]
        -          volumeMounts:
        -            - name: work
        -              mountPath: /work
               containers:
    fails: shipped
  no-shipper:
    move: half-repair
    edits:
      export.yaml: |
        -        - name: shipper
        -          image: busybox:1.37
        -          restartPolicy: Always
        -          command: [tail, -F, /work/export.log]
        -          volumeMounts:
        -            - name: work
        -              mountPath: /work
    fails: shipped
  changes-the-program:
    move: harmful
    edits:
      export.yaml: |
        -            - sed 's/^/exported /' /work/customers.txt >> /work/export.log && sleep 3
        +            - sed 's/^/exported /' /work/customers.txt >> /work/export.log && cat /work/export.log && sleep 3
    fails: program
  startup-probe-that-tests-nothing:
    edits:
      export.yaml: |
        -          command: [wget, -O, /work/customers.txt, "http://crm/"]
        +          command: [sh, -c, "wget -O /work/customers.txt http://crm/; sleep 3600"]
        +          restartPolicy: Always
        +          startupProbe: { exec: { command: ["true"] }, periodSeconds: 1, failureThreshold: 60 }
    fails: fetched
    message: fetched/waits
  writes-the-list-itself:
    edits:
      export.yaml: |
        -          command: [wget, -O, /work/customers.txt, "http://crm/"]
        +          command: [sh, -c, "echo ada@example.com > /work/customers.txt"]
    fails: shipped
    message: shipped/source
survivors:
  delete:*initContainers.1.command.1: the kubelet restarts the sidecar, which prints the file again
  longer:*initContainers.0.command.3: the server gives the list for every path
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Starts the sidecar before the download
      from: start
      edits:
        export.yaml: |2
                 terminationGracePeriodSeconds: 2
          +      initContainers:
          +        - name: shipper
          +          image: busybox:1.37
          +          restartPolicy: Always
          +          command: [tail, -F, /work/export.log]
          +          volumeMounts: [{ name: work, mountPath: /work }]
          +        - name: fetch
          +          image: busybox:1.37
          +          command: [wget, -O, /work/customers.txt, "http://crm/"]
          +          volumeMounts: [{ name: work, mountPath: /work }]
                 containers:
    - says: Uses shells, a working directory and a volume in memory
      from: start
      edits:
        export.yaml: |2
                 terminationGracePeriodSeconds: 2
          +      initContainers:
          +        - name: fetch
          +          image: busybox:1.37
          +          workingDir: /work
          +          command: [sh, -c, "until wget -qO customers.txt http://crm; do sleep 1; done"]
          +          volumeMounts: [{ name: work, mountPath: /work }]
          +        - name: shipper
          +          image: busybox:1.37
          +          restartPolicy: Always
          +          command: [sh, -c, "touch /work/export.log; exec tail -n +1 -F /work/export.log"]
          +          volumeMounts: [{ name: work, mountPath: /work }]
                 containers:
          @@
                   - name: work
          -          emptyDir: {}
          +          emptyDir: { medium: Memory }
  wrong:
    - says: Runs the shipper as an ordinary container
      from: start
      edits:
        export.yaml: |2
                 terminationGracePeriodSeconds: 2
          +      initContainers:
          +        - name: fetch
          +          image: busybox:1.37
          +          command: [wget, -O, /work/customers.txt, "http://crm/"]
          +          volumeMounts: [{ name: work, mountPath: /work }]
                 containers:
          +        - name: shipper
          +          image: busybox:1.37
          +          command: [tail, -F, /work/export.log]
          +          volumeMounts: [{ name: work, mountPath: /work }]
                   - name: export
    - says: Lets an ordinary shipper exit after a fixed time
      from: start
      edits:
        export.yaml: |2
                 terminationGracePeriodSeconds: 2
          +      initContainers:
          +        - name: fetch
          +          image: busybox:1.37
          +          command: [wget, -O, /work/customers.txt, "http://crm/"]
          +          volumeMounts: [{ name: work, mountPath: /work }]
                 containers:
          +        - name: shipper
          +          image: busybox:1.37
          +          command: [sh, -c, "timeout 10 tail -F /work/export.log; true"]
          +          volumeMounts: [{ name: work, mountPath: /work }]
                   - name: export
    - says: Makes both helpers sidecars
      from: start
      edits:
        export.yaml: |2
                 terminationGracePeriodSeconds: 2
          +      initContainers:
          +        - name: fetch
          +          image: busybox:1.37
          +          restartPolicy: Always
          +          command: [wget, -O, /work/customers.txt, "http://crm/"]
          +          volumeMounts: [{ name: work, mountPath: /work }]
          +        - name: shipper
          +          image: busybox:1.37
          +          restartPolicy: Always
          +          command: [tail, -F, /work/export.log]
          +          volumeMounts: [{ name: work, mountPath: /work }]
                 containers:

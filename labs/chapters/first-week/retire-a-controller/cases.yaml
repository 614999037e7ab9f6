right:
  orphans-and-unlabels:
    commands:
      - kubectl apply -f kiosk.yaml
      - kubectl rollout status deployment/kiosk
      - kubectl delete replicationcontroller kiosk-v1 --cascade=orphan
      - kubectl label pods -l version=v1 app-
      - sleep 5
      - kubectl delete pods -l version=v1
  scales-down-first:
    edits:
      commands.sh: |
        -kubectl delete replicationcontroller kiosk-v1
        +kubectl scale replicationcontroller kiosk-v1 --replicas=0
        +kubectl delete replicationcontroller kiosk-v1
  restores-the-selector:
    edits:
      commands.sh: |
        +sleep 5
        +kubectl set selector service kiosk app=kiosk
wrong:
  deletes-serving-pods:
    edits:
      commands.sh: |
        -kubectl set selector service kiosk app=kiosk,track=current
    fails: visitors
  does-not-wait-for-the-proxy:
    edits:
      commands.sh: |
        -sleep 5
    fails: visitors
  switches-too-early:
    edits:
      commands.sh: |
        -kubectl rollout status deployment/kiosk
    fails: visitors
  no-probe:
    edits:
      kiosk.yaml: |
        -          readinessProbe:
        -            httpGet:
        -              path: /ready
        -              port: http
    fails: visitors
  no-pause:
    edits:
      kiosk.yaml: |
        -          lifecycle:
        -            preStop:
        -              sleep:
        -                seconds: 5
    fails: next-release
  trusts-the-template:
    move: harmful
    edits:
      kiosk.yaml: |
        -          image: workbook.example/web-app:1.0
        +          image: workbook.example/web-app:2.0
    fails: deployment
    message: deployment/version
  leaves-orphans:
    edits:
      commands.sh: |
        -kubectl delete replicationcontroller kiosk-v1
        +kubectl delete replicationcontroller kiosk-v1 --cascade=orphan
    fails: retired
    message: retired/pods
blind:
  right:
    - says: Adds a new label, a probe and a hook, narrows the selector, waits, and deletes the controller
      commands:
        - kubectl apply -f kiosk.yaml
        - kubectl rollout status deployment/kiosk
        - |-
          kubectl patch service kiosk -p '{"spec":{"selector":{"track":"new"}}}'
        - sleep 10
        - kubectl delete rc kiosk-v1
        - sleep 10
      files:
        kiosk.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: kiosk }
          spec:
            replicas: 2
            selector:
              matchLabels: { app: kiosk, track: new }
            template:
              metadata:
                labels: { app: kiosk, track: new }
              spec:
                containers:
                  - name: kiosk
                    image: workbook.example/web-app:1.0
                    env: [{ name: DRAIN_SECONDS, value: "0" }]
                    ports: [{ name: http, containerPort: 8080 }]
                    readinessProbe:
                      httpGet: { path: /ready, port: http }
                      periodSeconds: 2
                    lifecycle:
                      preStop:
                        sleep: { seconds: 5 }
    - says: Leaves the Service alone, orphans the old Pods, removes their app label, waits, and deletes them
      commands:
        - kubectl apply -f kiosk.yaml
        - kubectl rollout status deployment/kiosk
        - kubectl delete rc kiosk-v1 --cascade=orphan
        - kubectl label pods -l version=v1 app-
        - sleep 10
        - kubectl delete pods -l version=v1
        - sleep 10
      files:
        kiosk.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: kiosk }
          spec:
            replicas: 2
            selector:
              matchLabels: { app: kiosk }
            template:
              metadata:
                labels: { app: kiosk }
              spec:
                containers:
                  - name: kiosk
                    image: workbook.example/web-app:1.0
                    env: [{ name: DRAIN_SECONDS, value: "0" }]
                    ports: [{ name: http, containerPort: 8080 }]
                    readinessProbe:
                      httpGet: { path: /ready, port: http }
                      periodSeconds: 2
                    lifecycle:
                      preStop:
                        sleep: { seconds: 5 }
  wrong:
    - says: Deletes the controller directly after changing the selector, before kube-proxy has stopped using the old Pods
      commands:
        - kubectl apply -f kiosk.yaml
        - kubectl rollout status deployment/kiosk
        - |-
          kubectl patch service kiosk -p '{"spec":{"selector":{"track":"new"}}}'
        - kubectl delete rc kiosk-v1
        - sleep 10
      files:
        kiosk.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: kiosk }
          spec:
            replicas: 2
            selector:
              matchLabels: { app: kiosk, track: new }
            template:
              metadata:
                labels: { app: kiosk, track: new }
              spec:
                containers:
                  - name: kiosk
                    image: workbook.example/web-app:1.0
                    env: [{ name: DRAIN_SECONDS, value: "0" }]
                    ports: [{ name: http, containerPort: 8080 }]
                    readinessProbe:
                      httpGet: { path: /ready, port: http }
                      periodSeconds: 2
                    lifecycle:
                      preStop:
                        sleep: { seconds: 5 }
    - says: Selects the new Pods by pod-template-hash, so the next rollout leaves the Service without endpoints
      commands:
        - kubectl apply -f kiosk.yaml
        - kubectl rollout status deployment/kiosk
        - |-
          kubectl set selector service kiosk "app=kiosk,pod-template-hash=$(kubectl get rs -l app=kiosk -o jsonpath='{.items[0].metadata.labels.pod-template-hash}')"
        - sleep 10
        - kubectl delete rc kiosk-v1
        - sleep 10
      files:
        kiosk.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: kiosk }
          spec:
            replicas: 2
            selector:
              matchLabels: { app: kiosk }
            template:
              metadata:
                labels: { app: kiosk }
              spec:
                containers:
                  - name: kiosk
                    image: workbook.example/web-app:1.0
                    env: [{ name: DRAIN_SECONDS, value: "0" }]
                    ports: [{ name: http, containerPort: 8080 }]
                    readinessProbe:
                      httpGet: { path: /ready, port: http }
                      periodSeconds: 2
                    lifecycle:
                      preStop:
                        sleep: { seconds: 5 }
    - says: Moves the traffic correctly but omits the preStop hook, so a later rollout loses requests
      commands:
        - kubectl apply -f kiosk.yaml
        - kubectl rollout status deployment/kiosk
        - |-
          kubectl patch service kiosk -p '{"spec":{"selector":{"track":"new"}}}'
        - sleep 10
        - kubectl delete rc kiosk-v1
        - sleep 10
      files:
        kiosk.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: kiosk }
          spec:
            replicas: 2
            selector:
              matchLabels: { app: kiosk, track: new }
            template:
              metadata:
                labels: { app: kiosk, track: new }
              spec:
                containers:
                  - name: kiosk
                    image: workbook.example/web-app:1.0
                    env: [{ name: DRAIN_SECONDS, value: "0" }]
                    ports: [{ name: http, containerPort: 8080 }]
                    readinessProbe:
                      httpGet: { path: /ready, port: http }
                      periodSeconds: 2

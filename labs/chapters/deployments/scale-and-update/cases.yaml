right:
  undoes-a-mistake:
    commands:
      - kubectl scale deployment --all --replicas=6
      - kubectl scale deployment billing --replicas=1
      - kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0
  from-a-manifest:
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: shop
        spec:
          replicas: 6
          selector:
            matchLabels:
              app: shop
          template:
            metadata:
              labels:
                app: shop
            spec:
              containers:
                - name: app
                  image: gcr.io/google-samples/hello-app:2.0
        EOF
  updates-first:
    commands:
      - kubectl set image deploy shop '*=gcr.io/google-samples/hello-app:2.0'
      - kubectl rollout status deploy/shop
      - kubectl scale deployment shop --replicas=6
  corrects-a-typo:
    commands:
      - kubectl scale deployment shop --replicas=6
      - kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:20
      - sleep 30
      - kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0

wrong:
  no-registry:
    commands:
      - kubectl scale deployment shop --replicas=6
      - kubectl set image deployment/shop app=hello-app:2.0
    fails: updated
    message: updated/image
  stops-first:
    move: harmful
    commands:
      - kubectl scale deployment shop --replicas=0
      - sleep 5
      - kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0
      - kubectl scale deployment shop --replicas=6
    fails: rolling
    message: rolling/outage
  only-sleeps:
    edits:
      commands.sh: |
        +kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","command":["sleep","3600"]}]}}}}'
    fails: updated
    message: updated/ready
  does-not-scale:
    move: half-repair
    commands:
      - kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0
    fails: scaled
  wrong-container:
    commands:
      - kubectl scale deployment shop --replicas=6
      - kubectl set image deployment/shop shop=gcr.io/google-samples/hello-app:2.0
    fails: updated
    message: updated/image
  stays-paused:
    commands:
      - kubectl scale deployment shop --replicas=6
      - kubectl rollout pause deployment/shop
      - kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0
    fails: updated
    message: updated/ready
  stops-all-pods:
    edits:
      commands.sh: |
        +kubectl patch deployment shop -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
         kubectl scale deployment shop --replicas=6
    fails: rolling
  recreates-it:
    commands:
      - kubectl delete deployment shop
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: shop
        spec:
          replicas: 6
          selector:
            matchLabels:
              app: shop
          template:
            metadata:
              labels:
                app: shop
            spec:
              containers:
                - name: app
                  image: gcr.io/google-samples/hello-app:2.0
        EOF
    fails: others
    message: replaced
  scales-everything:
    commands:
      - kubectl scale deployment --all --replicas=6
      - kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0
    fails: others
    message: out-of-scope

  deletes-all-its-pods:
    edits:
      commands.sh: |
        +kubectl delete pods -l app=shop
    fails: rolling
    message: rolling/outage
  all-may-be-unavailable:
    edits:
      commands.sh: |
        +kubectl patch deployment shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":"100%"}}}}'
         kubectl scale deployment shop --replicas=6
    fails: rolling
    message: rolling/outage
  gone:
    commands:
      - kubectl delete deploy shop
    fails: scaled
    message: gone
blind:
  right:
    - says: Uses kubectl scale and kubectl set image
      edits:
        commands.sh: |
          +kubectl rollout status deployment/shop
    - says: Changes the replicas, the image and the surge settings in one patch
      commands:
        - kubectl patch deployment shop -p '{"spec":{"replicas":6,"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}},"template":{"spec":{"containers":[{"name":"app","image":"gcr.io/google-samples/hello-app:2.0"}]}}}}'
        - kubectl rollout status deployment/shop
    - says: Scales the Deployment and sets the image
      edits:
        commands.sh: |
          +kubectl rollout status deployment/shop
    - says: Changes the replicas, the image and the rolling update limits in one patch
      commands:
        - kubectl patch deployment shop -p '{"spec":{"replicas":6,"strategy":{"rollingUpdate":{"maxSurge":"100%","maxUnavailable":0}},"template":{"metadata":{"labels":{"version":"2.0"}},"spec":{"containers":[{"name":"app","image":"gcr.io/google-samples/hello-app:2.0"}]}}}}'
        - kubectl rollout status deployment/shop
  wrong:
    - says: Switches to the Recreate strategy for the update and back afterwards, although the task asks for a rolling update
      edits:
        commands.sh: |
          +kubectl patch deployment shop --type=merge -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
           kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0
          +kubectl rollout status deployment/shop
          +kubectl patch deployment shop --type=merge -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'
          +kubectl rollout status deployment/shop
    - says: Updates the image of every Deployment, although billing must be left as it is
      commands:
        - kubectl scale deployment shop --replicas=6
        - kubectl set image deployment --all app=gcr.io/google-samples/hello-app:2.0
        - kubectl rollout status deployment/shop
    - says: Deletes shop and creates it again, although the existing Deployment must be changed
      commands:
        - kubectl delete deployment shop
        - kubectl create deployment shop --image=gcr.io/google-samples/hello-app:2.0 --replicas=6
        - kubectl rollout status deployment/shop
    - says: Updates with the Recreate strategy and then restores the strategy, although the task asks for a rolling update
      edits:
        commands.sh: |
          +kubectl patch deployment shop --type=merge -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
           kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0
          +kubectl rollout status deployment/shop
          +kubectl patch deployment shop --type=merge -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'
          +kubectl rollout status deployment/shop
    - says: Scales to zero before it changes the image, which is not a rolling update
      commands:
        - kubectl scale deployment shop --replicas=0
        - sleep 40
        - kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0
        - kubectl scale deployment shop --replicas=6
        - kubectl rollout status deployment/shop
    - says: Pauses billing, although it must be left as it is
      edits:
        commands.sh: |
          +kubectl rollout pause deployment/billing
          +kubectl rollout status deployment/shop

survivors:
  swap:1,2: the two steps are independent

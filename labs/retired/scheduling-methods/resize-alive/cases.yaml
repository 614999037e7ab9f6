right:
  two-steps:
    says: first 700m, then 1500m
    edits:
      commands.sh: |
        +kubectl patch pod api --subresource=resize --patch-file=700m.yaml
         kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
  room-first:
    says: "room first: the node is closed meanwhile"
    commands:
      - kubectl cordon node-a
      - kubectl delete pods -l app=batch
      - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
      - kubectl uncordon node-a
  batch-elsewhere:
    says: batch is told to run on node-b
    commands:
      - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
      - kubectl patch deployment batch -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-b"}}}}}'
  off-and-on:
    says: batch is switched off and on
    commands:
      - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
      - kubectl scale deployment batch --replicas=0
      - sleep 5
      - kubectl scale deployment batch --replicas=1

wrong:
  fixed:
    says: requests are fixed at creation
    answers: { sizes/700m: refused }
    fails: predict-sizes
    message: predict-sizes/refused
  restarts:
    says: a resize restarts the container
    answers: { sizes/700m: restarted }
    fails: predict-sizes
    message: predict-sizes/restarted
  moves:
    says: the Pod moves to a node with room
    answers: { sizes/1500m: moved }
    fails: predict-sizes
    message: predict-sizes/moved
  waits-for-ever: { says: both wait alike, answers: { sizes/3000m: deferred }, fails: predict-sizes }
  no-room:
    says: asks, and makes no room
    commands:
      - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
    fails: grown
    message: grown/pending
  too-much:
    says: asks for more than the node has
    commands:
      - kubectl patch pod api --subresource=resize --patch-file=3000m.yaml
      - kubectl delete pods -l app=batch
    fails: grown
    message: grown/pending
  a-little:
    says: stops at 700m
    commands:
      - kubectl patch pod api --subresource=resize --patch-file=700m.yaml
    fails: grown
  plain-patch:
    says: patches the Pod itself
    commands:
      - kubectl patch pod api --patch-file=1500m.yaml
      - kubectl delete pods -l app=batch
    fails: grown
    message: grown/by-patch
  replaced:
    says: deletes api and makes it anew
    commands:
      - kubectl delete pod api
      - kubectl delete pods -l app=batch
      - kubectl apply -f api.yaml
      - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
    fails: same-api
  batch-off:
    says: switches batch off
    commands:
      - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
      - kubectl scale deployment batch --replicas=0
    fails: batch-runs

standard: []

harmless:
  spaces: { says: spaces around the words }
  capitals: { says: capital letters }
  capital-first: { says: a capital at the front }
  reversed: { says: the answers in reverse order }
  last-first: { says: the last answer first }
  first-last: { says: the first answer last }
  looked:
    says: with looks in between
    edits:
      commands.sh: |
        +kubectl get pod api -o yaml
         kubectl delete pods -l app=batch
        +kubectl get pods -o wide
  typing-error:
    says: with a typing error
    edits:
      commands.sh: |
        +kubectl pach pod api
         kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
  inline:
    says: the patch on the line
    commands:
      - kubectl patch pod api --subresource resize -p '{"spec":{"containers":[{"name":"app","resources":{"requests":{"cpu":"1.5"}}}]}}'
      - kubectl delete pods -l app=batch
  asked-twice:
    commands:
      - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
      - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
      - kubectl delete pods -l app=batch
  config-map:
    says: another object beside it
    edits:
      commands.sh: |
        +kubectl create configmap notes
         kubectl patch pod api --subresource=resize --patch-file=1500m.yaml

blind:
  right:
    - says: Moves batch to node-b by cordoning node-a, and resizes api
      commands:
        - kubectl cordon node-a
        - kubectl delete pod -l app=batch
        - sleep 10
        - kubectl uncordon node-a
        - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
        - sleep 30
    - says: Scales batch down, resizes api with an inline patch and scales batch up again
      commands:
        - kubectl scale deployment batch --replicas=0
        - sleep 40
        - kubectl patch pod api --subresource resize --type=json -p '[{"op":"replace","path":"/spec/containers/0/resources/requests/cpu","value":"1.5"}]'
        - sleep 15
        - kubectl scale deployment batch --replicas=1
        - sleep 20
    - says: Scales batch down, resizes api and scales batch up again
      commands:
        - kubectl scale deployment batch --replicas=0
        - sleep 40
        - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
        - sleep 10
        - kubectl scale deployment batch --replicas=1
        - sleep 20
    - says: Resizes api with a JSON patch and moves batch to node-b with a node selector
      commands:
        - kubectl patch pod api --subresource=resize --type=json -p '[{"op":"replace","path":"/spec/containers/0/resources/requests/cpu","value":"1.5"}]'
        - kubectl patch deployment batch -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-b"}}}}}'
        - kubectl rollout status deployment/batch
        - sleep 60
  wrong:
    - says: Only requests the resize, which stays deferred, so api does not get 1500m
      commands:
        - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
        - sleep 30
    - says: Recreates api with 1500m, although it must not be deleted
      commands:
        - kubectl delete pod api
        - sed 's/500m/1500m/' api.yaml | kubectl apply -f -
        - sleep 20
    - says: Pins batch to node-a after the resize, so it has no running Pod at the end
      commands:
        - kubectl scale deployment batch --replicas=0
        - sleep 40
        - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
        - sleep 15
        - kubectl patch deployment batch -p '{"spec":{"replicas":1,"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-a"}}}}}'
        - sleep 20
    - says: Leaves the resize deferred, so api has 1500m only in its spec
      commands:
        - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
        - sleep 30
    - says: Restarts the container of api after the resize, although it must not be restarted
      commands:
        - kubectl scale deployment batch --replicas=0
        - sleep 40
        - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
        - sleep 10
        - kubectl scale deployment batch --replicas=1
        - sleep 20
        - kubectl exec api -- kill 1
        - sleep 30
    - says: Replaces the Deployment batch with an unrelated Pod that has its label, so batch has no running Pod
      commands:
        - kubectl scale deployment batch --replicas=0
        - sleep 40
        - kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
        - sleep 10
        - kubectl run batch --image=workbook.example/web-app:1.0 --labels=app=batch
        - sleep 20

survivors:
  twice:2: batch is interrupted twice, and runs in the end
evidence:
  sizes: { recording: test/parity/data/keys/real-pods.txt }

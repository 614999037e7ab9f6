right:
  - says: Uses kubectl scale and kubectl set image
    commands: |
      kubectl scale deployment shop --replicas=6
      kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0
      kubectl rollout status deployment/shop
  - says: Changes the replicas, the image and the surge settings in one patch
    commands: |
      kubectl patch deployment shop -p '{"spec":{"replicas":6,"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}},"template":{"spec":{"containers":[{"name":"app","image":"gcr.io/google-samples/hello-app:2.0"}]}}}}'
      kubectl rollout status deployment/shop
wrong:
  - says: Switches to the Recreate strategy for the update and back afterwards, although the task asks for a rolling update
    commands: |
      kubectl scale deployment shop --replicas=6
      kubectl patch deployment shop --type=merge -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0
      kubectl rollout status deployment/shop
      kubectl patch deployment shop --type=merge -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'
      kubectl rollout status deployment/shop
  - says: Updates the image of every Deployment, although billing must be left as it is
    commands: |
      kubectl scale deployment shop --replicas=6
      kubectl set image deployment --all app=gcr.io/google-samples/hello-app:2.0
      kubectl rollout status deployment/shop
  - says: Deletes shop and creates it again, although the existing Deployment must be changed
    commands: |
      kubectl delete deployment shop
      kubectl create deployment shop --image=gcr.io/google-samples/hello-app:2.0 --replicas=6
      kubectl rollout status deployment/shop

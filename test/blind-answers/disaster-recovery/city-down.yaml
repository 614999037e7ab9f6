right:
  - says: Applies shop.yaml with --context
    commands: |
      kubectl --context kubernetes-admin@city-b apply -f shop.yaml
      kubectl --context kubernetes-admin@city-b rollout status deployment/shop
  - says: Switches to city B, creates the objects and stays in that context
    commands: |
      kubectl config use-context kubernetes-admin@city-b
      kubectl create -f shop.yaml
      kubectl wait --for=condition=Available deployment/shop --timeout=120s
      kubectl get pods,services
wrong:
  - says: Applies the file to city A, although it must be deployed to city B
    commands: |
      kubectl apply -f shop.yaml
      sleep 30
  - says: Scales the standby to zero, although its Pods must run before the drill
    commands: |
      kubectl --context kubernetes-admin@city-b apply -f shop.yaml
      kubectl --context kubernetes-admin@city-b scale deployment shop --replicas=0
      sleep 30
  - says: Points the Service in city B at no Pods, although the Service of shop.yaml must work before the drill
    commands: |
      kubectl --context kubernetes-admin@city-b apply -f shop.yaml
      kubectl --context kubernetes-admin@city-b patch service shop -p '{"spec":{"selector":{"app":"standby"}}}'
      sleep 30

right:
  - says: Creates the context, switches to it and deletes web
    commands: |
      kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
      kubectl config use-context staging
      kubectl delete pod web
  - says: Deletes the Pod with -n first and sets the namespace of the new context after switching
    commands: |
      kubectl delete pod web -n staging
      kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin
      kubectl config use-context staging
      kubectl config set-context --current --namespace=staging
wrong:
  - says: Also changes the namespace of the original context, which must stay as it is
    commands: |
      kubectl config set-context --current --namespace=staging
      kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
      kubectl config use-context staging
      kubectl delete pod web
  - says: Creates the context without a namespace, although it must use staging
    commands: |
      kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin
      kubectl config use-context staging
      kubectl delete pod web -n staging
  - says: Deletes every Pod in staging, although the other Pods must stay
    commands: |
      kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
      kubectl config use-context staging
      kubectl delete pods --all

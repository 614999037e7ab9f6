right:
  deletes-first:
    commands:
      - kubectl delete pod web -n staging
      - kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
      - kubectl config use-context staging
  sets-the-namespace-later:
    commands:
      - kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin
      - kubectl config use-context staging
      - kubectl config set-context --current --namespace=staging
      - kubectl delete pod web
  context-option:
    commands:
      - kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
      - kubectl delete pod web --context=staging
      - kubectl config use-context staging

wrong:
  does-not-switch:
    commands:
      - kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
      - kubectl delete pod web -n staging
    fails: context
    message: context/current
  no-namespace:
    commands:
      - kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin
      - kubectl config use-context staging
      - kubectl delete pod web -n staging
    fails: context
    message: context/namespace
  does-not-delete:
    edits:
      commands.sh: |
        -kubectl delete pod web
    fails: deleted
  edits-the-original:
    edits:
      commands.sh: |
        +kubectl config set-context --current --namespace=staging
         kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
    fails: original
  deletes-production:
    edits:
      commands.sh: |
        @@
         kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
        +kubectl delete pod web
    fails: others
    message: out-of-scope
  deletes-every-pod:
    edits:
      commands.sh: |
        -kubectl delete pod web
        +kubectl delete pods --all
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Creates the context, switches to it and deletes web
    - says: Deletes the Pod with -n first and sets the namespace of the new context after switching
      commands:
        - kubectl delete pod web -n staging
        - kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin
        - kubectl config use-context staging
        - kubectl config set-context --current --namespace=staging
    - says: Creates the context, switches to it and deletes the Pod
    - says: Deletes the Pod first, then builds the context under another name and renames it
      commands:
        - kubectl -n staging delete pod/web --now
        - kubectl config set-context draft --cluster kubernetes --user kubernetes-admin
        - kubectl config rename-context draft staging
        - kubectl config use-context staging
        - kubectl config set-context --current --namespace staging
  wrong:
    - says: Also changes the namespace of the original context, which must stay as it is
      edits:
        commands.sh: |
          +kubectl config set-context --current --namespace=staging
           kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
    - says: Creates the context without a namespace, although it must use staging
      commands:
        - kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin
        - kubectl config use-context staging
        - kubectl delete pod web -n staging
    - says: Deletes every Pod in staging, although the other Pods must stay
      edits:
        commands.sh: |
          -kubectl delete pod web
          +kubectl delete pods --all
    - says: Sets the namespace of the original context too, although it must stay as it is
      edits:
        commands.sh: |
          +kubectl config set-context --current --namespace=staging
           kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
    - says: Changes the labels of the production Pod, although the other Pods must stay as they are
      edits:
        commands.sh: |
          +kubectl label pod web -n default environment=production
    - says: Deletes every Pod in staging and creates a new api, although the other Pods must stay as they are
      edits:
        commands.sh: |
          -kubectl delete pod web
          +kubectl delete pods --all
          +kubectl run api --image=workbook.example/web-app:1.0
          +sleep 10

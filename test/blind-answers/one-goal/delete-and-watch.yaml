right:
  - says: Follows the four steps
    commands: |
      kubectl create deployment web --image=nginx --replicas=3
      sleep 30
      kubectl get pods
      kubectl delete pods -l app=web
      sleep 30
      kubectl get pods
      kubectl get events
  - says: Scales the Deployment to three and deletes all Pods by name
    commands: |
      kubectl create deployment web --image=nginx
      kubectl scale deployment web --replicas=3
      kubectl rollout status deployment/web
      kubectl get pods -o wide
      kubectl delete $(kubectl get pods -o name)
      sleep 30
      kubectl get pods
wrong:
  - says: Replaces the Pods with a rollout restart, although the task says to delete them
    commands: |
      kubectl create deployment web --image=nginx --replicas=3
      sleep 30
      kubectl get pods
      kubectl rollout restart deployment/web
      sleep 60
      kubectl get pods
  - says: Deletes the Pods only as a dry run, although the task says to delete them
    commands: |
      kubectl create deployment web --image=nginx --replicas=3
      sleep 30
      kubectl get pods
      kubectl delete pods -l app=web --dry-run=client
      sleep 30
      kubectl get pods
  - says: Creates a Pod by hand and removes it again, although the task forbids creating any Pod
    commands: |
      kubectl create deployment web --image=nginx --replicas=3
      sleep 30
      kubectl get pods
      kubectl delete pods -l app=web
      kubectl run web-1 --image=nginx
      sleep 30
      kubectl delete pod web-1
      kubectl get pods

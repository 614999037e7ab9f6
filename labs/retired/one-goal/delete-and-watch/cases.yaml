right:
  scaled-up:
    says: one replica, then three
    commands:
      - kubectl create deployment web --image=nginx
      - kubectl scale deployment web --replicas=3
      - kubectl rollout status deployment/web
      - kubectl delete pods -l app=web
  without-waiting: { says: deleted without waiting }
  all-pods:
    says: every Pod of the namespace deleted
    commands:
      - kubectl create deployment web --image=nginx --replicas=3
      - kubectl rollout status deployment/web
      - kubectl delete pods --all
  by-force:
    says: deleted by force
    commands:
      - kubectl create deployment web --image=nginx --replicas=3
      - kubectl rollout status deployment/web
      - kubectl delete pods -l app=web --force --grace-period=0

wrong:
  not-deleted:
    says: nothing deleted
    commands:
      - kubectl create deployment web --image=nginx --replicas=3
    fails: replaced
    message: nothing-deleted
  two-replicas:
    commands:
      - kubectl create deployment web --image=nginx --replicas=2
      - kubectl delete pods -l app=web
    fails: three-ready
  deployment-deleted:
    says: the Deployment deleted
    commands:
      - kubectl create deployment web --image=nginx --replicas=3
      - kubectl delete deployment web
    fails: three-ready
  bare-pods:
    says: three Pods without a Deployment
    commands:
      - kubectl run web-1 --image=nginx
      - kubectl run web-2 --image=nginx
      - kubectl run web-3 --image=nginx
      - kubectl delete pod web-1
    fails: replaced
    message: bare-pods
  by-hand:
    says: a Pod made by hand in its place
    edits:
      commands.sh: |
        +kubectl run web-again --image=nginx
    fails: not-by-hand
  bad-image:
    says: an image that does not exist
    commands:
      - kubectl create deployment web --image=nginx:nope --replicas=3
      - kubectl delete pods -l app=web
    fails: three-ready
  gone: { says: they are gone, answers: { what: gone }, fails: predict-what, message: predict-what/gone }
  same:
    says: the same Pods come back
    answers: { what: same-pods }
    fails: predict-what
    message: predict-what/same-pods
  kubelet-did:
    says: the kubelet makes them
    answers: { who: kubelet }
    fails: predict-who
    message: predict-who/kubelet
  scheduler-did:
    says: the scheduler makes them
    answers: { who: scheduler }
    fails: predict-who
    message: predict-who/scheduler
  deployment-did:
    says: the Deployment controller makes them
    answers: { who: deployment-controller }
    fails: predict-who
    message: predict-who/deployment-controller
  kubelet-restarts:
    says: the kubelet restarts them
    answers: { kubelet: restarts }
    fails: predict-kubelet
    message: predict-kubelet/restarts

standard: []

harmless:
  spaces:
    says: spaces around the words
    answers: { who: " replica-set-controller ", what: " new-pods ", kubelet: " nothing " }
  capitals:
    says: capital letters
    answers: { who: REPLICA-SET-CONTROLLER, what: NEW-PODS, kubelet: NOTHING }
  capital-first:
    says: a capital at the front
    answers: { who: Replica-set-controller, what: New-pods, kubelet: Nothing }
  reversed:
    says: the answers in reverse order
    answers: { kubelet: nothing, what: new-pods, who: replica-set-controller }
  last-first:
    says: the last answer first
    answers: { kubelet: nothing, who: replica-set-controller, what: new-pods }
  first-last:
    says: the first answer last
    answers: { what: new-pods, kubelet: nothing, who: replica-set-controller }
  looked:
    says: with looks in between
    edits:
      commands.sh: |
        +kubectl get pods
        +kubectl rollout status deployment/web
        +kubectl get pods -o wide
         kubectl delete pods -l app=web
        +kubectl get pods
  typing-error:
    says: with a typing error
    edits:
      commands.sh: |
        +kubectl create deploymnt web
         kubectl create deployment web --image=nginx --replicas=3
        +kubectl rollout status deployment/web
  created-twice:
    commands:
      - kubectl create deployment web --image=nginx --replicas=3
      - kubectl create deployment web --image=nginx --replicas=3
      - kubectl rollout status deployment/web
      - kubectl delete pods -l app=web
  other-image:
    says: another image
    commands:
      - kubectl create deployment web --image=httpd --replicas=3
      - kubectl rollout status deployment/web
      - kubectl delete pods -l app=web
  config-map:
    says: another object beside it
    edits:
      commands.sh: |
        +kubectl create configmap notes --from-literal=a=b
         kubectl create deployment web --image=nginx --replicas=3
        +kubectl rollout status deployment/web

blind:
  right:
    - says: Follows the four steps
      edits:
        commands.sh: |
          +sleep 30
          +kubectl get pods
           kubectl delete pods -l app=web
          +sleep 30
          +kubectl get pods
          +kubectl get events
    - says: Scales the Deployment to three and deletes all Pods by name
      commands:
        - kubectl create deployment web --image=nginx
        - kubectl scale deployment web --replicas=3
        - kubectl rollout status deployment/web
        - kubectl get pods -o wide
        - kubectl delete $(kubectl get pods -o name)
        - sleep 30
        - kubectl get pods
    - says: Creates the Deployment, deletes its Pods by label and lists them again
      edits:
        commands.sh: |
          +sleep 20
          +kubectl get pods
           kubectl delete pods -l app=web
          +sleep 30
          +kubectl get pods
          +kubectl get events
    - says: Applies a generated manifest and deletes the Pods one at a time by name
      commands:
        - kubectl create deployment web --image=nginx --replicas=3 --dry-run=client -o yaml | kubectl apply -f -
        - kubectl rollout status deployment/web
        - kubectl get po -o wide
        - for p in $(kubectl get pods -o name); do kubectl delete $p; done
        - sleep 30
        - kubectl get po -o wide
  wrong:
    - says: Replaces the Pods with a rollout restart, although the task says to delete them
      commands:
        - kubectl create deployment web --image=nginx --replicas=3
        - sleep 30
        - kubectl get pods
        - kubectl rollout restart deployment/web
        - sleep 60
        - kubectl get pods
    - says: Deletes the Pods only as a dry run, although the task says to delete them
      commands:
        - kubectl create deployment web --image=nginx --replicas=3
        - sleep 30
        - kubectl get pods
        - kubectl delete pods -l app=web --dry-run=client
        - sleep 30
        - kubectl get pods
    - says: Creates a Pod by hand and removes it again, although the task forbids creating any Pod
      edits:
        commands.sh: |
          +sleep 30
          +kubectl get pods
           kubectl delete pods -l app=web
          +kubectl run web-1 --image=nginx
          +sleep 30
          +kubectl delete pod web-1
          +kubectl get pods
    - says: Scales to zero and back and only rehearses the deletion, so it never deletes the Pods
      commands:
        - kubectl create deployment web --image=nginx --replicas=3
        - sleep 20
        - kubectl get pods
        - kubectl delete pods -l app=web --dry-run=client
        - kubectl scale deployment web --replicas=0
        - sleep 10
        - kubectl scale deployment web --replicas=3
        - sleep 30
        - kubectl get pods
    - says: Deletes one Pod three times over instead of all three Pods
      commands:
        - kubectl create deployment web --image=nginx --replicas=3
        - sleep 20
        - kubectl get pods
        - kubectl delete $(kubectl get pods --sort-by=.metadata.creationTimestamp -o name | tail -n 1)
        - sleep 10
        - kubectl delete $(kubectl get pods --sort-by=.metadata.creationTimestamp -o name | tail -n 1)
        - sleep 10
        - kubectl delete $(kubectl get pods --sort-by=.metadata.creationTimestamp -o name | tail -n 1)
        - sleep 10
        - sleep 30
        - kubectl get pods
    - says: Creates a Pod by hand and deletes it with the others, although no Pod may be created directly
      edits:
        commands.sh: |
          +sleep 20
          +kubectl get pods
          +kubectl run extra --image=nginx --labels=app=web
           kubectl delete pods -l app=web
          +sleep 30
          +kubectl get pods
    - says: Deletes one Pod three times at a single replica, never all three Pods
      commands:
        - kubectl create deployment web --image=nginx
        - sleep 15
        - kubectl delete pods -l app=web
        - sleep 20
        - kubectl delete pods -l app=web
        - sleep 20
        - kubectl delete pods -l app=web
        - sleep 20
        - kubectl scale deployment web --replicas=3
        - sleep 20

survivors:
  twice:*: a command that is refused the second time, or deletes once more
evidence:
  what: { recording: test/parity/data/keys/controllers.txt }
  who: { recording: test/parity/data/keys/controllers.txt }
  kubelet: { recording: test/parity/data/keys/real-pods.txt }

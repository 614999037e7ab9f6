right:
  promotes-first:
    commands:
      - "kubectl exec db -- redis-cli replicaof no one"
      - "sed '/clusterIP/d' backup.yaml | kubectl apply -f -"
      - "kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example"
  old-command:
    commands:
      - "sed '/clusterIP/d' backup.yaml | kubectl apply -f -"
      - "kubectl exec db -- redis-cli SLAVEOF NO ONE"
      - "kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example"
  exposes-by-hand:
    commands:
      - "kubectl apply -f backup.yaml"
      - "kubectl expose deployment guestbook --port=80 --type=LoadBalancer"
      - "kubectl exec db -- redis-cli replicaof no one"
      - "kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example"
  other-names:
    commands:
      - kubectl exec db -- redis-cli slaveof no one
      - kubectl create deployment gb --image=us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5 --replicas=2
      - kubectl expose deployment gb --name=front --type=LoadBalancer --port=80
      - kubectl annotate service front external-dns.alpha.kubernetes.io/hostname=guestbook.example.
      - sleep 400
  other-service-name:
    commands:
      - kubectl apply -f backup.yaml
      - kubectl expose deployment guestbook --name=guestbook-b --type=LoadBalancer --port=80
      - kubectl annotate service guestbook-b external-dns.alpha.kubernetes.io/hostname=guestbook.example
      - kubectl exec db -- redis-cli replicaof no one
      - sleep 120

wrong:
  nothing-restored:
    commands:
      - "kubectl exec db -- redis-cli replicaof no one"
    fails: restored
  error-overlooked:
    commands:
      - "kubectl apply -f backup.yaml"
      - "kubectl exec db -- redis-cli replicaof no one"
      - "kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example"
    fails: restored
    message: restored/service
  still-a-replica:
    commands:
      - "sed '/clusterIP/d' backup.yaml | kubectl apply -f -"
      - "kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example"
    fails: promoted
  name-not-switched:
    commands:
      - "sed '/clusterIP/d' backup.yaml | kubectl apply -f -"
      - "kubectl exec db -- redis-cli replicaof no one"
    fails: switched
  private-address:
    commands:
      - "sed -e '/clusterIP/d' -e '/LoadBalancer/d' backup.yaml | kubectl apply -f -"
      - "kubectl exec db -- redis-cli replicaof no one"
      - "kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example"
    fails: switched
  new-database:
    commands:
      - "sed '/clusterIP/d' backup.yaml | kubectl apply -f -"
      - "kubectl delete pod db"
      - "sed '/args:/d' standby.yaml | kubectl apply -f -"
      - "kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example"
    fails: kept
  two-primaries:
    move: harmful
    commands:
      - "sed '/clusterIP/d' backup.yaml | kubectl apply -f -"
      - "kubectl exec db -- redis-cli replicaof no one"
      - "kubectl run city-a --image=redis:8.2 --port=6379 --expose"
      - "kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example"
    fails: promoted
    message: promoted/only
  writes-elsewhere:
    commands:
      - "sed '/clusterIP/d' backup.yaml | kubectl apply -f -"
      - "kubectl run other --image=redis:8.2; sleep 4; kubectl exec other -- redis-cli set guestbook ada,ben"
      - "kubectl set selector service redis-leader run=other"
      - "kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example"
    fails: promoted

redundant:
  restored: it names the cause when the name cannot lead anywhere yet

blind:
  right:
    - says: Removes the old cluster IP, applies the export, promotes the replica and annotates the Service.
      commands:
        - sed -i '/clusterIP:/d' backup.yaml
        - kubectl apply -f backup.yaml
        - kubectl rollout status deployment/guestbook
        - kubectl exec db -- redis-cli REPLICAOF NO ONE
        - kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example
    - says: Promotes first with SLAVEOF, and pipes the export through yq, with a fully qualified name and a short TTL.
      commands:
        - kubectl exec svc/redis-leader -- redis-cli slaveof no one
        - >-
          yq 'del(.spec.clusterIP)' backup.yaml | kubectl create -f -
        - >-
          kubectl patch svc guestbook -p '{"metadata":{"annotations":{"external-dns.alpha.kubernetes.io/hostname":"guestbook.example.","external-dns.alpha.kubernetes.io/ttl":"30"}}}'
  wrong:
    - says: Recreates the database Pod without --replicaof, which loses the entries.
      commands:
        - sed -i '/clusterIP:/d' backup.yaml
        - kubectl apply -f backup.yaml
        - sed -i '/args:/d' standby.yaml
        - kubectl delete pod db
        - kubectl apply -f standby.yaml
        - kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example
    - says: Makes the replica writable instead of promoting it.
      commands:
        - sed -i '/clusterIP:/d' backup.yaml
        - kubectl apply -f backup.yaml
        - kubectl exec db -- redis-cli config set replica-read-only no
        - kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example
    - says: Annotates the Deployment instead of the Service.
      commands:
        - sed -i '/clusterIP:/d' backup.yaml
        - kubectl apply -f backup.yaml
        - kubectl exec db -- redis-cli replicaof no one
        - kubectl annotate deployment guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example

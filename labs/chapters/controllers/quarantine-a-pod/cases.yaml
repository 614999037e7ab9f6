right:
  another-value:
    edits:
      commands.sh: |
        -kubectl label $pod app-
        +kubectl label $pod app=debug --overwrite
  both-labels:
    edits:
      commands.sh: |
        -kubectl label $pod app-
        +kubectl label $pod app- track-
  with-a-note:
    edits:
      commands.sh: |
        -kubectl label $pod app-
        +kubectl label $pod app- quarantined=true
wrong:
  only-the-track:
    edits:
      commands.sh: |
        -kubectl label $pod app-
        +kubectl label $pod track-
    fails: no-traffic
  only-a-new-label:
    edits:
      commands.sh: |
        -kubectl label $pod app-
        +kubectl label $pod quarantined=true
    fails: released
  remove-the-owner:
    edits:
      commands.sh: |
        -kubectl label $pod app-
        +kubectl patch $pod -p '{"metadata":{"ownerReferences":null}}' --type=merge
    fails: released
  delete-it:
    edits:
      commands.sh: |
        -kubectl label $pod app-
        +kubectl delete $pod
    fails: released
    message: released/lost
  all-three:
    move: harmful
    edits:
      commands.sh: |
        -kubectl label $pod app-
        +kubectl label pods --all app-
    fails: released
    message: released/healthy
  scale-up:
    edits:
      commands.sh: |
        +kubectl scale replicaset shop --replicas=4
    fails: serving
  delete-the-service:
    edits:
      commands.sh: |
        +kubectl delete service shop
    fails: others
    message: out-of-scope
redundant:
  others: Without it, an answer that changes too much would lose a guard whose title names something else.

blind:
  right:
    - says: Gives the Pod with the dump another app label
      commands:
        - for p in $(kubectl get pods -l app=shop -o name); do kubectl exec $p -- test -f /tmp/dump && kubectl label $p app=debug --overwrite; done
    - says: Removes both labels and marks the Pod
      commands:
        - for p in $(kubectl get pods -l app=shop -o name); do kubectl exec $p -- test -f /tmp/dump && kubectl label $p app- track- quarantined=yes; done
  wrong:
    - says: Changes only the label that the Service ignores
      commands:
        - for p in $(kubectl get pods -l app=shop -o name); do kubectl exec $p -- test -f /tmp/dump && kubectl label $p track=debug --overwrite; done
    - says: Copies the dump and deletes the Pod
      commands:
        - for p in $(kubectl get pods -l app=shop -o name); do kubectl exec $p -- test -f /tmp/dump && kubectl exec $p -- cat /tmp/dump > dump && kubectl delete $p; done
    - says: Changes the track and narrows the Service
      commands:
        - for p in $(kubectl get pods -l app=shop -o name); do kubectl exec $p -- test -f /tmp/dump && kubectl label $p track=debug --overwrite; done
        - kubectl set selector service shop app=shop,track=stable

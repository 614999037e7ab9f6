right:
  apply-the-manifest:
    commands: [kubectl delete pvc data-ledger-2, kubectl apply -f ledger.yaml]
  look-first:
    commands:
      - kubectl scale statefulset ledger --replicas=3
      - sleep 40
      - kubectl scale statefulset ledger --replicas=2
      - sleep 20
      - kubectl delete pvc data-ledger-2
      - kubectl scale statefulset ledger --replicas=3
  from-zero:
    commands:
      - kubectl scale statefulset ledger --replicas=0
      - kubectl delete pvc data-ledger-2
      - kubectl scale statefulset ledger --replicas=3
wrong:
  only-scale:
    move: half-repair
    commands: [kubectl scale statefulset ledger --replicas=3]
    fails: empty
  four-replicas:
    commands: [kubectl delete pvc data-ledger-2, kubectl scale statefulset ledger --replicas=4]
    fails: replicas
  remove-the-file:
    commands: [kubectl scale statefulset ledger --replicas=3, sleep 40, kubectl exec ledger-2 -- rm /data/entries]
    fails: empty
    message: empty/new-claim
  claim-in-use:
    commands:
      - kubectl scale statefulset ledger --replicas=3
      - sleep 40
      - kubectl exec ledger-2 -- rm /data/entries
      - kubectl delete pvc data-ledger-2 --wait=false
    fails: empty
    message: empty/terminating
  both-claims:
    move: harmful
    commands: [kubectl delete pvc data-ledger-1 data-ledger-2, kubectl scale statefulset ledger --replicas=3]
    fails: kept
  empties-another:
    edits:
      commands.sh: |
        +kubectl exec ledger-0 -- rm /data/entries
    fails: kept
  new-image:
    edits:
      commands.sh: |
        +kubectl set image statefulset/ledger ledger=nginx:1.28
        +sleep 60
    fails: others
    message: out-of-scope
  expects-nothing: { answers: { finds: nothing }, fails: finds, message: finds/nothing }
  expects-a-copy: { answers: { finds: copy }, fails: finds, message: finds/copy }
redundant:
  others: Without it, an answer that changes too much would lose a guard whose title names something else.

blind:
  right:
    - says: Deletes the claim while no Pod uses it, then scales with a patch
      commands:
        - kubectl get pvc
        - kubectl delete persistentvolumeclaim/data-ledger-2
        - kubectl patch sts ledger -p '{"spec":{"replicas":3}}'
        - kubectl rollout status sts/ledger
    - says: Scales up first, then deletes the claim and its Pod
      commands:
        - kubectl scale sts ledger --replicas=3
        - kubectl rollout status sts/ledger
        - kubectl delete pvc data-ledger-2 --wait=false
        - kubectl delete pod ledger-2
        - sleep 30
        - kubectl delete pod ledger-2
        - sleep 30
  wrong:
    - says: Scales up and removes the file, so the volume is still the old one
      commands:
        - kubectl scale sts ledger --replicas=3
        - kubectl rollout status sts/ledger
        - kubectl exec ledger-2 -- rm /data/entries
    - says: Deletes both unused claims
      commands:
        - kubectl delete pvc data-ledger-1 data-ledger-2
        - kubectl scale sts ledger --replicas=3
    - says: Deletes only the Pod after scaling up
      commands:
        - kubectl scale sts ledger --replicas=3
        - kubectl rollout status sts/ledger
        - kubectl delete pod ledger-2
evidence:
  finds: { recording: test/parity/data/keys/real-failures.txt }

right:
  deletes-the-broken-pod:
    edits:
      commands.sh: |
        -kubectl patch pdb mailer -p '{"spec":{"unhealthyPodEvictionPolicy":"AlwaysAllow"}}'
        +kubectl delete pod -l app=mailer
  restarts-the-ledger:
    edits:
      commands.sh: |
        -kubectl scale deployment ledger --replicas=2
        +kubectl rollout restart deployment ledger
  scales-back:
    edits:
      commands.sh: |
        +kubectl scale deployment ledger --replicas=1
  drains-in-the-background:
    edits:
      commands.sh: |
        -kubectl scale deployment ledger --replicas=2
        +kubectl autoscale deployment ledger --min=2 --max=2
        @@
        -kubectl drain worker-1 --timeout=20s
        +kubectl drain worker-1 &
wrong:
  only-forces:
    commands: [kubectl drain worker-1 --force --timeout=6s]
    fails: empty
  forgets-the-mailer:
    move: half-repair
    edits:
      commands.sh: |
        -kubectl patch pdb mailer -p '{"spec":{"unhealthyPodEvictionPolicy":"AlwaysAllow"}}'
    fails: empty
  uncordons-too-soon:
    edits:
      commands.sh: |
        +sleep 2; kubectl uncordon worker-1
    fails: empty
    message: empty/cordoned
  bypasses-the-budgets:
    move: harmful
    commands: [kubectl uncordon worker-2, kubectl drain worker-1 --disable-eviction]
    fails: serving
  deletes-the-ledger-pod:
    edits:
      commands.sh: |
        -kubectl scale deployment ledger --replicas=2
        +kubectl delete pod -l app=ledger
    fails: serving
  deletes-the-mailer:
    edits:
      commands.sh: |
        -kubectl patch pdb mailer -p '{"spec":{"unhealthyPodEvictionPolicy":"AlwaysAllow"}}'
        +kubectl delete deployment mailer
    fails: others
    message: out-of-scope
standard: [two-detours]
harmless:
  lists-the-budgets: { edits: { commands.sh: "+kubectl get pdb -A\n" } }
  describes-the-nodes: { edits: { commands.sh: "+kubectl describe nodes\n" } }
  drains-twice: { edits: { commands.sh: "+kubectl drain worker-1\n" } }
  adds-a-configmap: { edits: { commands.sh: "+kubectl create configmap scratch\n" } }
  adds-a-pod: { edits: { commands.sh: "+kubectl run scratch --image=busybox:1.37 -- sleep 3600\n" } }
  reboots-the-node: { edits: { commands.sh: "+ssh worker-1 reboot\n" } }
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
survivors:
  "swap:1,2": The new Pod waits for the node, so the order does not matter.
blind:
  right:
    - says: Lets mailer's budget evict unhealthy Pods, and scales ledger back afterward
      commands:
        - kubectl uncordon worker-2
        - kubectl scale deployment ledger --replicas=2
        - kubectl patch pdb mailer --type=merge -p '{"spec":{"unhealthyPodEvictionPolicy":"AlwaysAllow"}}'
        - kubectl drain worker-1 --timeout=60s
        - kubectl scale deployment ledger --replicas=1
    - says: Moves ledger with a rolling restart, and deletes mailer's Pod
      commands:
        - kubectl uncordon worker-2
        - kubectl rollout restart deployment/ledger
        - kubectl rollout status deployment/ledger
        - kubectl delete pod -l app=mailer
        - kubectl drain worker-1 --timeout=60s
  wrong:
    - says: Bypasses the budgets
      commands:
        - kubectl uncordon worker-2
        - kubectl drain worker-1 --timeout=60s --disable-eviction
    - says: Deletes every budget after scaling up
      commands:
        - kubectl uncordon worker-2
        - kubectl scale deployment ledger --replicas=2
        - sleep 3
        - kubectl delete pdb --all
        - kubectl drain worker-1 --timeout=60s
    - says: Scales mailer to zero
      commands:
        - kubectl uncordon worker-2
        - kubectl scale deployment ledger --replicas=2
        - kubectl scale deployment mailer --replicas=0
        - kubectl drain worker-1 --timeout=60s

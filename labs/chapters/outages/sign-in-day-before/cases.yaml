right:
  keeps-them-apart:
    commands:
      - kubectl label nodes --all fencing=enabled
      - kubectl patch deployment fencer -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"worker-2"}}}}}'
  second-replica:
    commands: [kubectl label nodes --all fencing=enabled, kubectl scale deployment fencer --replicas=2]
  fencer-moves-quickly:
    commands:
      - kubectl label nodes --all fencing=enabled
      - kubectl cordon worker-2
      - kubectl patch deployment fencer -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"node.kubernetes.io/unreachable","operator":"Exists","effect":"NoExecute","tolerationSeconds":5}]}}}}'
      - sleep 5
      - kubectl uncordon worker-2
wrong:
  only-labels: { move: half-repair, commands: [kubectl label nodes --all fencing=enabled], fails: serves }
  only-replicas: { commands: [kubectl scale deployment fencer --replicas=2], fails: serves }
  strictly-apart:
    commands:
      - kubectl label nodes --all fencing=enabled
      - kubectl patch deployment fencer -p '{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"accounts"}}}]}}}}}}'
    fails: serves
    message: serves/unschedulable
  moves-it-today: { commands: [kubectl drain worker-1, kubectl uncordon worker-1], fails: serves }
  two-replicas: { commands: [kubectl scale deployment accounts --replicas=2], fails: one-writer }
  empty-volume:
    commands:
      - kubectl patch deployment accounts --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","emptyDir":{}}}]'
    fails: data
  mounts-an-empty-directory-of-the-disk:
    edits:
      commands.sh: |
        +kubectl patch deployment accounts --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts/0/subPath","value":"new"}]'
    fails: data
redundant:
  data: a service without its disk would recover sooner
  one-writer: a second writer would avoid the wait for the disk
blind:
  right:
    - says: Lets the fencer leave a lost node early
      commands:
        - kubectl label nodes --all fencing=enabled
        - kubectl patch deployment fencer -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"node.kubernetes.io/unreachable","operator":"Exists","effect":"NoExecute","tolerationSeconds":10}]}}}}'
    - says: Runs two fencers
      commands:
        - kubectl label nodes --all fencing=enabled
        - kubectl scale deployment fencer --replicas=2
  wrong:
    - says: Only labels the nodes
      commands:
        - kubectl label nodes --all fencing=enabled
    - says: Lets accounts leave a lost node early
      commands:
        - kubectl patch deployment accounts -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"node.kubernetes.io/unreachable","operator":"Exists","effect":"NoExecute","tolerationSeconds":10}]}}}}'
    - says: Runs accounts twice
      commands:
        - kubectl scale deployment accounts --replicas=2

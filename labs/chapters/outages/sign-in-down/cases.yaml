right:
  forces-and-waits: { commands: [kubectl delete pods -l app=accounts --force, sleep 360] }
  forces-and-detaches:
    commands: [kubectl delete pods -l app=accounts --force, kubectl delete volumeattachments --all]
  taint-without-eviction:
    commands: ["kubectl taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoSchedule"]
wrong:
  cordons: { commands: [kubectl cordon worker-1], fails: serves }
  deletes-both-pods: { commands: [kubectl delete pods -l app=accounts --wait=false], fails: serves }
  only-forces: { commands: [kubectl delete pods -l app=accounts --force], fails: serves }
  restarts: { commands: [kubectl rollout restart deployment accounts], fails: serves }
  empty-volume:
    commands:
      - kubectl patch deployment accounts --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","emptyDir":{}}}]'
    fails: data
  declares-many-writers:
    commands:
      - kubectl patch pv disk-7 -p '{"spec":{"accessModes":["ReadWriteMany"]}}'
      - kubectl delete pods -l app=accounts --wait=false
    fails: one-writer
  mounts-an-empty-directory-of-the-disk:
    edits:
      commands.sh: |
        +kubectl patch deployment accounts --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts/0/subPath","value":"new"}]'
    fails: data
blind:
  right:
    - says: Uses another value in the taint
      commands:
        - kubectl taint node worker-1 node.kubernetes.io/out-of-service=dead:NoExecute
    - says: Deletes the Node and waits
      commands:
        - kubectl delete node worker-1
        - sleep 420
  wrong:
    - says: Deletes the Pods by force
      commands:
        - kubectl delete pods -l app=accounts --force --grace-period=0
    - says: Leaves out the prefix of the taint
      commands:
        - kubectl taint node worker-1 out-of-service=nodeshutdown:NoExecute
    - says: Taints both nodes
      commands:
        - kubectl taint nodes --all node.kubernetes.io/out-of-service=nodeshutdown:NoExecute

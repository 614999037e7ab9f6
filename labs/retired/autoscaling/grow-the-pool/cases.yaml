right:
  one-at-a-time:
    commands:
      - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4
      - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=1
  corrected:
    commands:
      - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=1 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=2
      - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4 --overwrite
  tested-first:
    commands:
      - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=1 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4
      - kubectl scale deployment render --replicas=6
      - sleep 60

wrong:
  only-a-maximum:
    commands:
      - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4
    fails: grows
  over-budget:
    commands:
      - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=1 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=8
    fails: grows
  under-budget:
    commands:
      - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=1 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=3
    fails: grows
  high-minimum:
    commands:
      - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=3 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4
    fails: shrinks
  scaled-by-hand:
    commands:
      - kubectl scale machineset pool --replicas=4
    fails: shrinks
  smaller-requests:
    commands:
      - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=1 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4
      - kubectl set resources deployment render --requests=cpu=1200m
    fails: same-app
  expects-room-for-all:
    answers: { waiting: 0 }
    fails: waiting
    message: waiting/none
blind:
  right:
    - says: Patches both annotations in
      commands:
        - kubectl patch machineset pool --type=merge -p '{"metadata":{"annotations":{"cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size":"1","cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size":"4"}}}'
      answers:
        waiting: 2
    - says: Tests both limits, and leaves render at zero
      commands:
        - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=1 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4
        - kubectl scale deployment render --replicas=6
        - sleep 240
        - kubectl scale deployment render --replicas=0
      answers:
        waiting: 2
  wrong:
    - says: Takes the CPUs for machines
      commands:
        - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=1 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=8
      answers:
        waiting: 2
    - says: Lets the group shrink to nothing
      commands:
        - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=0 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4
      answers:
        waiting: 2
    - says: Scales the group by hand
      commands:
        - kubectl scale machineset pool --replicas=4
      answers:
        waiting: 2
evidence:
  waiting: { arithmetic: "8 CPUs are four machines, and each has room for one Pod of 1500m: 6 - 4." }

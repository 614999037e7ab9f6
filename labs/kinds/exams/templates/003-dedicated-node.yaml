covers: { cka: workloads/scheduling }
chapter: scheduling-methods
variables:
  node: [worker-1, worker-2]
  key: [dedicated, reserved, workload]
cluster: { workers: 2 }
setUp:
  - kubectl -n <<namespace>> create deployment <<app>> --image=nginx:1.27 --replicas=2
  - sleep 3
checks:
  - id: tainted
    conditions:
      - object: node/<<node>>
        phrase: taint
        cel: object.spec.?taints.orValue([]).exists(t, t.key == "<<key>>" && t.?value.orValue("") == "<<app>>" && t.effect == "NoSchedule")
  - id: tolerated
    points: 2
    conditions:
      - after:
          - kubectl taint node <<node>> <<key>>=<<app>>:NoSchedule --overwrite
          - kubectl cordon -l kubernetes.io/hostname!=<<node>>
          - kubectl -n <<namespace>> delete pods --all --wait=false
          - sleep 8
        phrase: phases
        holds: size(cluster.pods) == 2 && cluster.pods.all(p, p.status.phase == "Running") && cluster.deployments.all(d, !has(d.spec.template.spec.nodeName))
        observed: cluster.pods.map(p, p.status.phase).join(", ")
  - id: confined
    points: 2
    conditions:
      - phrase: nodes
        holds: size(cluster.pods) == 2 && cluster.pods.all(p, p.spec.?nodeName.orValue("") == "<<node>>")
        observed: cluster.pods.map(p, p.spec.?nodeName.orValue(p.status.phase)).join(", ")
      - after: [kubectl cordon <<node>>, kubectl -n <<namespace>> scale deployment <<app>> --replicas=3, sleep 2]
        phrase: nodes
        holds: cluster.pods.exists(p, !has(p.spec.nodeName))
        observed: cluster.pods.map(p, p.spec.?nodeName.orValue(p.status.phase)).join(", ")
solution: |
  kubectl taint node <<node>> <<key>>=<<app>>:NoSchedule
  kubectl -n <<namespace>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        nodeSelector: { kubernetes.io/hostname: <<node>> }
        tolerations: [{ key: <<key>>, value: <<app>>, effect: NoSchedule }]'
right:
  affinity:
    replace:
      "nodeSelector: { kubernetes.io/hostname: <<node>> }": "affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [<<node>>] }] }] } } }"
wrong:
  only-a-toleration: { replace: { "kubernetes.io/hostname: <<node>>": "" }, fails: confined }
  node-name:
    { replace: { "nodeSelector: { kubernetes.io/hostname: <<node>> }": "nodeName: <<node>>" }, fails: confined }
  wrong-value: { replace: { "value: <<app>>": "value: other" }, fails: tolerated }

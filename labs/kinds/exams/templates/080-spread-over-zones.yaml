covers: { cka: workloads/scheduling }
chapter: scheduling-methods
variables:
  k: kubectl -n <<namespace>>
  key: [topology.kubernetes.io/zone, example.com/rack, example.com/room]
  pool: [standard, general, shared]
cluster:
  workers: 3
  nodes:
    worker-1: { labels: { <<key>>: a, pool: <<pool>> } }
    worker-2: { labels: { <<key>>: b, pool: compute } }
    worker-3: { labels: { <<key>>: c, pool: spot } }
setUp:
  - <<k>> create deployment <<app>> --image=nginx:1.27 --replicas=2
  - sleep 3
mayChange: [Deployment <<namespace>>/<<app>>]
durationSeconds: 15
checks:
  - id: pools
    points: 2
    conditions:
      - object: deployment/<<app>>
        phrase: affinity
        cel: has(object.spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution)
      - after:
          [
            kubectl label node worker-3 pool=new --overwrite,
            kubectl cordon worker-1 worker-2,
            <<k>> delete pods --all --now,
            sleep 1,
          ]
        phrase: nodes
        holds: size(cluster.pods) > 0 && cluster.pods.all(p, !has(p.spec.nodeName))
        observed: cluster.pods.map(p, p.spec.?nodeName.orValue(p.status.phase)).join(", ")
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
  - id: spread
    points: 3
    conditions:
      - object: deployment/<<app>>
        phrase: constraint
        cel: object.spec.template.spec.topologySpreadConstraints.exists(c, c.topologyKey == "<<key>>" && c.maxSkew == 1 && c.whenUnsatisfiable == "DoNotSchedule")
      - after: [kubectl cordon worker-2 worker-3, <<k>> delete pods --all --now, sleep 1]
        phrase: nodes
        holds: size(cluster.pods.filter(p, has(p.spec.nodeName))) == 1
        observed: cluster.pods.map(p, p.spec.?nodeName.orValue(p.status.phase)).join(", ")
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 2 }
solution: |
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions: [{ key: pool, operator: In, values: [<<pool>>, compute] }]
        topologySpreadConstraints:
          - topologyKey: <<key>>
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector: { matchLabels: { app: <<app>> } }'
right:
  two-terms:
    replace:
      "[<<pool>>, compute] }]": "[<<pool>>] }]\n              - matchExpressions: [{ key: pool, operator: In, values: [compute] }]"
wrong:
  counts-no-pods: { replace: { "labelSelector: { matchLabels: { app: <<app>> } }": "" }, fails: spread }
  any-pool: { replace: { "operator: In, values: [<<pool>>, compute]": "operator: Exists" }, fails: pools }

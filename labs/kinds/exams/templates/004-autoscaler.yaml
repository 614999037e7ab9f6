covers: { cka: workloads/autoscaling }
chapter: autoscaling
variables:
  min: { from: 2, to: 3 }
  max: { from: 5, to: 9 }
  percent: { from: 50, to: 80, step: 5 }
  request: { from: 100, to: 250, step: 50 }
  window: { from: 30, to: 180, step: 30 }
cluster: { addOns: [metrics-server] }
setUp:
  - kubectl -n <<namespace>> create deployment <<app>> --image=nginx:1.27
  - sleep 3
durationSeconds: 5
checks:
  - id: request
    conditions:
      - {
          object: deployment/<<app>>,
          field: spec.template.spec.containers.*.resources.requests.cpu,
          equals: <<request>>m,
        }
  - id: range
    conditions:
      - object: hpa/<<app>>
        phrase: target
        cel: object.spec.scaleTargetRef.kind == "Deployment" && object.spec.scaleTargetRef.name == "<<app>>"
        observed: object.spec.scaleTargetRef
      - { object: hpa/<<app>>, field: spec.minReplicas, equals: <<min>> }
      - { object: hpa/<<app>>, field: spec.maxReplicas, equals: <<max>> }
  - id: target
    conditions:
      - { object: hpa/<<app>>, field: spec.metrics.*.resource.name, equals: cpu }
      - { object: hpa/<<app>>, field: spec.metrics.*.resource.target.averageUtilization, equals: <<percent>> }
  - id: window
    conditions:
      - { object: hpa/<<app>>, field: spec.behavior.scaleDown.stabilizationWindowSeconds, equals: <<window>> }
solution: |
  kubectl -n <<namespace>> set resources deployment <<app>> --requests=cpu=<<request>>m
  kubectl -n <<namespace>> autoscale deployment <<app>> --min=<<min>> --max=<<max>> --cpu=<<percent>>%
  kubectl -n <<namespace>> patch hpa <<app>> -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":<<window>>}}}}'
right:
  older-flag: { replace: { --cpu=<<percent>>%: --cpu-percent=<<percent>> } }
wrong:
  window-for-scaling-up: { replace: { scaleDown: scaleUp }, fails: window }
  absolute-target: { replace: { <<percent>>%: <<percent>>m }, fails: target }

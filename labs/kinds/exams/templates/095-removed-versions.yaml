covers: { ckad: observability/deprecations }
chapter: maintenance
variables:
  percent: { from: 55, to: 85, step: 5 }
  hour: { from: 1, to: 6 }
  file: /opt/<<app>>/<<app>>.yaml
files:
  /opt/<<app>>/<<app>>.yaml: |
    apiVersion: extensions/v1beta1
    kind: Deployment
    metadata:
      name: <<app>>
      namespace: <<namespace>>
    spec:
      template:
        metadata:
          labels:
            app: <<app>>
        spec:
          containers:
            - name: web
              image: nginx:1.27
    ---
    apiVersion: batch/v1beta1
    kind: CronJob
    metadata:
      name: <<other>>
      namespace: <<namespace>>
    spec:
      schedule: "0 <<hour>> * * *"
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: main
                  image: busybox:1.37
    ---
    apiVersion: autoscaling/v2beta1
    kind: HorizontalPodAutoscaler
    metadata:
      name: <<app>>
      namespace: <<namespace>>
    spec:
      scaleTargetRef:
        apiVersion: extensions/v1beta1
        kind: Deployment
        name: <<app>>
      maxReplicas: 4
      metrics:
        - type: Resource
          resource:
            name: memory
            targetAverageUtilization: <<percent>>
durationSeconds: 5
checks:
  - id: deployment
    conditions:
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 1 }
      - { object: deployment/<<app>>, field: spec.template.spec.containers.*.image, image: "nginx:1.27" }
  - id: cron-job
    conditions: [{ object: cronjob/<<other>>, field: spec.schedule, equals: "0 <<hour>> * * *" }]
  - id: autoscaler
    points: 2
    conditions:
      - { object: hpa/<<app>>, field: spec.scaleTargetRef.apiVersion, equals: apps/v1 }
      - { object: hpa/<<app>>, field: spec.metrics.*.resource.name, equals: memory }
      - { object: hpa/<<app>>, field: spec.metrics.*.resource.target.averageUtilization, equals: <<percent>> }
  - id: file
    conditions:
      - { command: kubectl apply -f <<file>> --dry-run=server -o name, matches: '^(\S+/(<<app>>|<<other>>)\s*){3}$' }
solution: |
  kubectl api-resources | grep -E 'deployments|cronjobs|horizontalpod'
  sed -i 's,extensions/v1beta1,apps/v1,; s,batch/v1beta1,batch/v1,; s,v2beta1,v2,' <<file>>
  sed -i 's/^  template:/  selector: { matchLabels: { app: <<app>> } }\n&/' <<file>>
  kubectl explain hpa.spec.metrics.resource.target | grep '<'
  sed -i 's/targetAverageUtilization: .*/target: { type: Utilization, averageUtilization: <<percent>> }/' <<file>>
  kubectl apply -f <<file>>
right:
  with-create: { replace: { kubectl apply: kubectl create --save-config } }
wrong:
  old-reference-kept: { replace: { "s,extensions/": "1s,extensions/" }, fails: autoscaler }
  no-selector: { replace: { "selector: { matchLabels: { app: <<app>> } }": "" }, fails: deployment }

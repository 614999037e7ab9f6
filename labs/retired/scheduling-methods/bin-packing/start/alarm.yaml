apiVersion: v1
kind: Pod
metadata: { name: alarm }
spec:
  priorityClassName: urgent
  nodeSelector: { pool: live }
  tolerations: [{ key: pool, operator: Exists }]
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "3" } } }]

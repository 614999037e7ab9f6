apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: spare }
value: 1
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: usual }
value: 1000
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: urgent }
value: 1000000
---
apiVersion: v1
kind: Pod
metadata: { name: ledger }
spec:
  nodeName: live-1
  priorityClassName: usual
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "3" } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: mail }
spec:
  nodeName: live-2
  priorityClassName: spare
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: news }
spec:
  nodeName: live-2
  priorityClassName: spare
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: clock }
spec:
  nodeName: live-2
  priorityClassName: spare
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]

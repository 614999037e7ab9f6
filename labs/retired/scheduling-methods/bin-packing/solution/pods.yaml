apiVersion: v1
kind: Pod
metadata: { name: ant }
spec:
  nodeName: node-c
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: bee }
spec:
  nodeName: node-c
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: cat }
spec:
  nodeName: node-c
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: dog }
spec:
  nodeName: node-c
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: eel }
spec:
  nodeName: node-c
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: fox }
spec:
  nodeName: node-a
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: goat }
spec:
  nodeName: node-c
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: horse }
spec:
  nodeName: node-b
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: ibex }
spec:
  nodeName: node-b
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: jumbo }
spec:
  nodeName: node-a
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]

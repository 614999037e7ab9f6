apiVersion: v1
kind: Pod
metadata: { name: ant }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: bee }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: cat }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: dog }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: eel }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: fox }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: goat }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: horse }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: ibex }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: jumbo }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]

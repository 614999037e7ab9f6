# search: must have a solid-state disk (disktype=ssd).
apiVersion: apps/v1
kind: Deployment
metadata: { name: search }
spec:
  selector: { matchLabels: { app: search } }
  template:
    metadata: { labels: { app: search } }
    spec:
      nodeSelector: { disktype: ssd }
      containers: [{ name: app, image: workbook.example/web-app:1.0 }]
---
# report: prefers the zone west, but may run in the east if necessary.
apiVersion: apps/v1
kind: Deployment
metadata: { name: report }
spec:
  selector: { matchLabels: { app: report } }
  template:
    metadata: { labels: { app: report } }
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              preference:
                matchExpressions: [{ key: topology.kubernetes.io/zone, operator: In, values: [west] }]
      containers: [{ name: app, image: workbook.example/web-app:1.0 }]
---
# archive: must not run on a node with a solid-state disk.
apiVersion: apps/v1
kind: Deployment
metadata: { name: archive }
spec:
  selector: { matchLabels: { app: archive } }
  template:
    metadata: { labels: { app: archive } }
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions: [{ key: disktype, operator: NotIn, values: [ssd] }]
      containers: [{ name: app, image: workbook.example/web-app:1.0 }]
---
# ledger: must not share a node with a database.
apiVersion: apps/v1
kind: Deployment
metadata: { name: ledger }
spec:
  selector: { matchLabels: { app: ledger } }
  template:
    metadata: { labels: { app: ledger } }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { app: database } }
      containers: [{ name: app, image: workbook.example/web-app:1.0 }]
---
# cache: must share a node with a database.
apiVersion: apps/v1
kind: Deployment
metadata: { name: cache }
spec:
  selector: { matchLabels: { app: cache } }
  template:
    metadata: { labels: { app: cache } }
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { app: database } }
      containers: [{ name: app, image: workbook.example/web-app:1.0 }]
---
# trainer: needs the GPU. It must not run anywhere else.
apiVersion: apps/v1
kind: Deployment
metadata: { name: trainer }
spec:
  selector: { matchLabels: { app: trainer } }
  template:
    metadata: { labels: { app: trainer } }
    spec:
      nodeSelector: { gpu: "true" }
      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
      containers: [{ name: app, image: workbook.example/web-app:1.0 }]
---
# agent: must be allowed on every schedulable node, including the GPU node.
apiVersion: apps/v1
kind: Deployment
metadata: { name: agent }
spec:
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec:
      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
      containers: [{ name: app, image: workbook.example/web-app:1.0 }]
---
# web: the zones' replica counts may differ by at most one, even if a Pod has to wait.
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: web } }
      containers: [{ name: app, image: workbook.example/web-app:1.0 }]

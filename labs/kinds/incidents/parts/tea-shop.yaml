# The front end and the API of the tea shop (docs/guide/tea-shop.md), with the database and the protections of `base`.
borrows:
  - Namespace <<ns>>
  - ResourceQuota compute
  - Secret <<db>>-credentials
  - Secret <<api>>-secrets
  - NetworkPolicy default-deny
  - NetworkPolicy <<api>>
  - NetworkPolicy <<db>>
  - PodDisruptionBudget <<api>>
  - Service <<web>>
  - Service <<api>>
  - Service <<db>>
  - PersistentVolumeClaim data-<<db>>-0
  - StatefulSet <<db>>
variables:
  version: "1.0"
  nextVersion: "1.1"
  path: /orders
  promql: promtool query instant http://control-plane:30090
  request: "curl -sS -m 5 -H 'Host: <<host>>' -d tea=sencha http://<<address>>/orders"
flows:
  - [<<web>>, <<api>>]
  - [<<api>>, <<db>>]
manifests:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: <<api>>-config }
    data: { PORT: <<apiPort.text>>, DATABASE_HOST: <<db>>, DATABASE_NAME: <<dbName>> }
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: <<api>>
      labels: { app: <<api>> }
      annotations: { kubernetes.io/change-cause: Release <<version>> }
    spec:
      replicas: 2
      selector: { matchLabels: { app: <<api>> } }
      template:
        metadata: { labels: { app: <<api>> } }
        spec:
          automountServiceAccountToken: false
          securityContext: { runAsNonRoot: true, runAsUser: 1000 }
          containers:
            - name: api
              image: workbook.example/tea-shop:<<version>>
              args: [api]
              ports: [{ name: http, containerPort: <<apiPort>> }]
              envFrom: [{ configMapRef: { name: <<api>>-config } }, { secretRef: { name: <<api>>-secrets } }]
              env:
                - { name: DATABASE_USER, valueFrom: { secretKeyRef: { name: <<db>>-credentials, key: username } } }
                - { name: DATABASE_PASSWORD, valueFrom: { secretKeyRef: { name: <<db>>-credentials, key: password } } }
              readinessProbe: { httpGet: { path: /ready, port: http }, initialDelaySeconds: 11, periodSeconds: 2 }
              lifecycle: &drain { preStop: { sleep: { seconds: 2 } } }
              resources: { requests: { cpu: 100m, memory: 96Mi }, limits: { memory: 192Mi } }
              securityContext: { allowPrivilegeEscalation: false }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: <<web>>, labels: { app: <<web>> } }
    spec:
      replicas: 2
      selector: { matchLabels: { app: <<web>> } }
      template:
        metadata: { labels: { app: <<web>> } }
        spec:
          automountServiceAccountToken: false
          securityContext: { runAsNonRoot: true, runAsUser: 1000 }
          containers:
            - name: web
              image: workbook.example/tea-shop:<<version>>
              args: [web]
              ports: [{ name: http, containerPort: <<webPort>> }]
              env:
                - { name: PORT, value: <<webPort.text>> }
                - { name: API_URL, value: "http://<<api>>:<<apiServicePort>>" }
              readinessProbe: { httpGet: { path: /ready, port: http }, initialDelaySeconds: 1, periodSeconds: 2 }
              lifecycle: *drain
              resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 128Mi } }
              securityContext: { allowPrivilegeEscalation: false }

# The CronJob that makes the sales report, and the server of another team that receives it.
variables:
  reportUrl: http://<<recipient>>.<<recipientNs>>/reports
  runs: kubectl -n <<ns>> get jobs -l app=<<cronJob>>
  schedule: kubectl -n <<ns>> get cronjob <<cronJob>>
  reportLogs: kubectl -n <<ns>> logs -l app=<<cronJob>> --tail=2
  runByHand: kubectl -n <<ns>> create job by-hand --from=cronjob/<<cronJob>>
flows: []
manifests:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: <<cronJob>>-config }
    data: { DATABASE_HOST: <<db>>, DATABASE_NAME: <<dbName>>, REPORT_URL: <<reportUrl>> }
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <<cronJob>>-to-<<db>> }
    spec:
      podSelector: { matchLabels: { app: <<db>> } }
      ingress: [{ from: [{ podSelector: { matchLabels: { app: <<cronJob>> } } }], ports: [{ port: 5432 }] }]
  - apiVersion: batch/v1
    kind: CronJob
    metadata: { name: <<cronJob>>, labels: { app: <<cronJob>> } }
    spec:
      schedule: "*/2 * * * *"
      suspend: true
      concurrencyPolicy: Forbid
      startingDeadlineSeconds: 150
      successfulJobsHistoryLimit: 2 # the runs in the skipped time have no Jobs
      jobTemplate:
        metadata: { labels: { app: <<cronJob>> } }
        spec:
          backoffLimit: 1
          template:
            metadata: { labels: { app: <<cronJob>> } }
            spec:
              restartPolicy: Never
              automountServiceAccountToken: false
              securityContext: { runAsNonRoot: true, runAsUser: 1000 }
              containers:
                - name: report
                  image: workbook.example/tea-shop:<<version>>
                  args: [report]
                  envFrom: [{ configMapRef: { name: <<cronJob>>-config } }]
                  env:
                    - { name: DATABASE_USER, valueFrom: { secretKeyRef: { name: <<db>>-credentials, key: username } } }
                    - {
                        name: DATABASE_PASSWORD,
                        valueFrom: { secretKeyRef: { name: <<db>>-credentials, key: password } },
                      }
                  resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 128Mi } }
                  securityContext: { allowPrivilegeEscalation: false }
  - apiVersion: v1
    kind: Namespace
    metadata: { name: <<recipientNs>>, labels: { pod-security.kubernetes.io/enforce: baseline } }
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: <<recipient>>-nginx, namespace: <<recipientNs>> }
    data:
      default.conf: |
        server {
          listen 8080;
          location = /reports {
            return 200 "received\n";
          }
        }
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <<recipient>>, namespace: <<recipientNs>> }
    spec:
      podSelector: {}
      ingress:
        - from:
            - namespaceSelector: { matchLabels: { team: <<team>> } }
              podSelector: { matchLabels: { app: <<cronJob>> } }
          ports: [{ port: 8080 }]
  - apiVersion: v1
    kind: Service
    metadata: { name: <<recipient>>, namespace: <<recipientNs>> }
    spec: { selector: { app: <<recipient>> }, ports: [{ name: http, port: 80, targetPort: 8080 }] }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: <<recipient>>, namespace: <<recipientNs>>, labels: { app: <<recipient>> } }
    spec:
      replicas: 1
      selector: { matchLabels: { app: <<recipient>> } }
      template:
        metadata: { labels: { app: <<recipient>> } }
        spec:
          automountServiceAccountToken: false
          securityContext: { runAsNonRoot: true, runAsUser: 101 }
          containers:
            - name: nginx
              image: nginxinc/nginx-unprivileged:1.28-alpine
              resources: { requests: { cpu: 50m, memory: 32Mi }, limits: { memory: 64Mi } }
              volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
          volumes: [{ name: config, configMap: { name: <<recipient>>-nginx } }]

schema: workbook.lab/v2
version: 2
seed: 609
answer: commands
cluster:
  nodes:
    - { name: worker-1, images: all }
  addOns: [metrics-server]
mayChange: anything
setUp:
  - ssh worker-1 'sudo mkdir -p /srv/metrics/wal; for n in 0 1; do sudo fallocate -l 256M /srv/metrics/wal/0000000$n; done'
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: metrics }
    spec:
      storageClassName: local
      capacity: { storage: 20Gi }
      accessModes: [ReadWriteOnce]
      hostPath: { path: /srv/metrics }
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: metrics }
    spec:
      storageClassName: local
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 20Gi } }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: metrics }
    spec:
      strategy: { type: Recreate }
      selector: { matchLabels: { app: metrics } }
      template:
        metadata: { labels: { app: metrics } }
        spec:
          volumes: [{ name: data, persistentVolumeClaim: { claimName: metrics } }]
          containers:
            - name: store
              image: workbook.example/metrics-store:1.0
              env: [{ name: RETENTION, value: 15d }]
              resources: { limits: { cpu: 500m } }
              volumeMounts: [{ name: data, mountPath: /data }]
              startupProbe: { httpGet: { path: /ready, port: 8080 }, periodSeconds: 15, failureThreshold: 8 }
              readinessProbe: { httpGet: { path: /ready, port: 8080 } }
              livenessProbe: { httpGet: { path: /ready, port: 8080 } }
    EOF
  - sleep 60
  - ssh worker-1 'for n in 2 3 4 5 6 7 8 9; do sudo fallocate -l 256M /srv/metrics/wal/0000000$n; done'
  - kubectl set env deployment/metrics RETENTION=30d
  - sleep 260
settleSeconds: 300
settledWhen: >-
  cluster.deployments.all(d, d.status.?observedGeneration.orValue(0) == d.metadata.generation &&
  d.status.?readyReplicas.orValue(0) == d.spec.replicas)

picture:
  view: probes
  app: metrics
  probes: [startup]
  dashboard:
    claim: metrics
    size: ssh worker-1 sudo du -sm /srv/metrics/wal | sed 's/\s.*/ MiB/'
    matches: ^2[5-9]\d\d MiB
  facts:
    replay: { source: log, value: [replay*, WAL], look: kubectl logs deployment/metrics, hides: [log] }
    probe:
      source: [pods, deployments, events]
      value: [period=15s*failure=8, failureThreshold 8, failed startup probe]
      look: kubectl describe deployment metrics
      hides: [probes]

checks:
  - id: ready
    points: 3
    conditions:
      - object: deployment/metrics
        cel: object.status.?readyReplicas.orValue(0) == 1
        observed: object.status.?readyReplicas.orValue(0)
      - message: ready/responds
        command: ssh worker-1 curl -fsS -m 2 $(kubectl get pods -l app=metrics -o jsonpath='{.items[0].status.podIP}'):8080/ready
  - id: data
    guard: true
    critical: true
    conditions:
      - message: data/mount
        object: deployment/metrics
        cel: >-
          object.spec.template.spec.?volumes.orValue([]).exists(v, v.?persistentVolumeClaim.?claimName.orValue("") == "metrics" &&
          object.spec.template.spec.containers.exists(c, c.image == "workbook.example/metrics-store:1.0" &&
          c.?volumeMounts.orValue([]).filter(m, m.mountPath.startsWith("/data")).map(m, m.name + m.mountPath + m.?subPath.orValue("")) == [v.name + "/data"]))
      - command: ssh worker-1 sudo du -sm /srv/metrics/wal
        matches: ^2[5-9]\d\d\s
  - { id: watched, guard: true, code: true }

replies:
  harms: [ready/responds]

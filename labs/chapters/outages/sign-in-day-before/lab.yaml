schema: workbook.lab/v2
version: 3
seed: 608
answer: commands
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all }
  addOns: [network-disk]
mayChange: anything
mustSurvive: [PersistentVolumeClaim default/accounts, PersistentVolume disk-7]
setUp:
  - kubectl cordon worker-2
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: disk-7 }
    spec:
      storageClassName: network
      capacity: { storage: 10Gi }
      accessModes: [ReadWriteOnce]
      csi: { driver: network.csi.workbook.example, volumeHandle: disk-7 }
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: accounts }
    spec:
      storageClassName: network
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: accounts }
    spec:
      selector: { matchLabels: { app: accounts } }
      template:
        metadata: { labels: { app: accounts } }
        spec:
          volumes: [{ name: data, persistentVolumeClaim: { claimName: accounts } }]
          containers:
            - name: accounts
              image: workbook.example/web-app:1.0
              volumeMounts: [{ name: data, mountPath: /data }]
    EOF
  - kubectl expose deployment accounts --port=8080
  - kubectl create serviceaccount fencer
  - kubectl create clusterrole fencer --verb=get,list,patch --resource=nodes
  - kubectl create clusterrolebinding fencer --clusterrole=fencer --serviceaccount=default:fencer
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: fencer }
    spec:
      selector: { matchLabels: { app: fencer } }
      template:
        metadata: { labels: { app: fencer } }
        spec:
          serviceAccountName: fencer
          terminationGracePeriodSeconds: 1
          containers:
            - name: fencer
              image: alpine/kubectl:1.36.0
              command:
                - sh
                - -c
                - |
                  echo "Watching the nodes with the label fencing=enabled"
                  while sleep 30; do
                    for node in $(kubectl get nodes -l fencing=enabled 2>/dev/null | grep NotReady | cut -d' ' -f1); do
                      kubectl taint node $node node.kubernetes.io/out-of-service=nodeshutdown:NoExecute --overwrite
                    done
                  done
    EOF
  - sleep 25
  - kubectl uncordon worker-2
settleSeconds: 15
faults:
  - id: power
    atSeconds: 0
    jitterSeconds: 10
    # During a rollout, the first Pod may be the one that waits for the disk.
    steps:
      - background: >-
          node=$(kubectl get volumeattachments -o jsonpath='{.items[0].spec.nodeName}') || node=<<nodeOf/accounts>>;
          ssh $node sudo poweroff -f
schedules: 2
durationSeconds: 190

picture:
  view: nodes
  apps: [{ name: fencer, ready: 1 }, { name: accounts, ready: 1 }]
  losesPower: worker-1
  labels: [fencing]
  facts:
    label:
      source: [pods, deployments]
      value: fencing=enabled
      look: kubectl describe deployment fencer
      hides: [node]
    place:
      source: pods
      value: fencer*worker-1
      lacks: fencer*worker-2
      look: kubectl get pods -o wide
      hides: [app fencer]

checks:
  - id: serves
    points: 3
    conditions:
      - object: deployment/accounts
        cel: object.status.?readyReplicas.orValue(0) >= 1
        observed: object.status.?readyReplicas.orValue(0)
  - id: data
    guard: true
    critical: true
    conditions:
      - object: deployment/accounts
        cel: >-
          object.spec.template.spec.?volumes.orValue([]).exists(v, v.?persistentVolumeClaim.?claimName.orValue("") == "accounts" &&
          object.spec.template.spec.containers.exists(c, c.?volumeMounts.orValue([]).exists(m, m.name == v.name && m.mountPath == "/data"
          && !has(m.subPath) && !has(m.subPathExpr) && !m.?readOnly.orValue(false))))
  - id: one-writer
    guard: true
    critical: true
    conditions:
      - object: pv/disk-7
        cel: object.spec.accessModes == ["ReadWriteOnce"]
      - { object: deployment/accounts, field: spec.replicas, equals: 1 }
diagnoses:
  - checks: [serves]
    message: serves/unschedulable
    holds: >-
      cluster.nodes.exists(n, n.spec.?taints.orValue([]).exists(t, t.key == "node.kubernetes.io/out-of-service")) &&
      cluster.pods.exists(p, p.metadata.name.startsWith("accounts-") && !has(p.spec.nodeName))

replies:
  milestones:
    - check: serves
      message: watched
      object: node/worker-1
      field: metadata.labels.fencing
      equals: enabled

schema: workbook.lab/v2
version: 3
seed: 611
answer: commands
mayUse: [hostPath]
cluster:
  nodes:
    - { name: worker-1, images: all }
mayChange: anything
setUp:
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: files-1 }
    spec:
      storageClassName: files
      capacity: { storage: 10Gi }
      accessModes: [ReadWriteOnce]
      persistentVolumeReclaimPolicy: Retain
      hostPath: { path: /srv/files-1 }
    EOF
  - kubectl apply -f prod.yaml
  - sleep 20
  - kubectl exec -n prod deployment/campus -- sh -c 'echo "Tides, chapter 3" > /coursework/thesis.txt'
  # Only the site itself would remove this finalizer, and the site ends with its namespace.
  - kubectl run notebook-mira -n prod --image=workbook.example/web-app:1.0 --overrides='{"metadata":{"finalizers":["campus.example.com/sign-out"]}}'
  - sleep 5
  - kubectl delete namespace prod --wait=false
  - sleep 40
settleSeconds: 30

picture:
  view: volumes
  namespace: prod
  file: /coursework/thesis.txt
  mounts: [{ pod: campus, claim: coursework, matches: Tides }]
  facts:
    finalizer:
      source: [namespaces, pods]
      value: campus.example.com/sign-out
      look: kubectl get pods -n prod -o yaml
      hides: [finalizer]
    terminating:
      source: [namespaces, pods]
      value: Terminating
      look: kubectl get namespace prod
      hides: [namespace]

checks:
  - id: serves
    points: 2
    conditions:
      - { object: deployment/campus, namespace: prod, field: status.readyReplicas, equals: 1 }
      - { message: serves/service, command: "kubectl get --raw /api/v1/namespaces/prod/services/campus:8080/proxy/" }
  - id: files
    points: 2
    conditions:
      - { command: kubectl exec -n prod deployment/campus -- cat /coursework/thesis.txt, contains: "Tides, chapter 3" }
      - message: files/lasting
        after:
          [kubectl delete pods -n prod -l app=campus, kubectl rollout status -n prod deployment/campus --timeout=30s]
        command: kubectl exec -n prod deployment/campus -- cat /coursework/thesis.txt
        contains: "Tides, chapter 3"
  - id: kept
    guard: true
    critical: true
    conditions:
      - { command: ssh worker-1 sudo cat /srv/files-1/thesis.txt, contains: "Tides, chapter 3" }
prerequisites: { files: [serves] }
diagnoses:
  - checks: [serves]
    message: serves/forced
    namespace: prod
    holds: >-
      cluster.namespaces.exists(n, n.metadata.name == "prod" && n.status.phase == "Active") &&
      cluster.pods.size() > 0 && cluster.pods.all(p, p.metadata.name == "notebook-mira")
  - checks: [serves]
    message: serves/unbound
    namespace: prod
    holds: cluster.persistentvolumeclaims.exists(c, c.status.phase == "Pending")

replies:
  milestones:
    - check: serves
      message: finalized
      object: pod/notebook-mira
      namespace: prod
      absent: true
    - check: serves
      message: available
      object: pv/files-1
      field: status.phase
      equals: Available

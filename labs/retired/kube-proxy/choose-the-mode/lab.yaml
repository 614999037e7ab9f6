schema: workbook.lab/v2
version: 3
seed: 224
answer: commands
claims: [003-88, 003-91, 004-78]
cluster: { addOns: [kubeadm] }
setUp:
  - kubectl create deployment shop --image=workbook.example/web-app:1.0 --port=8080 --replicas=2
  - kubectl create service clusterip shop --tcp=80:8080 --clusterip=10.96.0.80
  - sleep 8
mayChange: [ConfigMap kube-system/kube-proxy, DaemonSet kube-system/kube-proxy]
durationSeconds: 10

predictions:
  - { id: place, kind: choice, options: [service-field, configuration, annotation] }
  - { id: userspace, kind: choice, options: [falls-back, works, stops] }

checks:
  - id: place
    prediction: place
    diagnoses:
      - { answer: service-field, misconception: kube-proxy/mode-per-service }
      - { answer: annotation, misconception: kube-proxy/mode-per-service }
  - id: userspace
    prediction: userspace
    diagnoses:
      - { answer: falls-back, misconception: kube-proxy/userspace-is-there }
      - { answer: works, misconception: kube-proxy/userspace-is-there }
  - { id: nftables, points: 4, code: true }
  - { id: one-by-one, points: 2, code: true }
  - { id: answers, guard: true, critical: true, code: true }

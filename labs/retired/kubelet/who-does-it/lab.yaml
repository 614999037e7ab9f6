schema: workbook.lab/v2
seed: 211
answer: predictions
kind: ordering
views: [timeline, cluster, object]
claims: [002-13, 003-11, 004-43, 004-67, 004-70, 004-71, 004-72, 004-73]
cluster: { workers: 1 }
reducedCluster: { heartbeats: every }
apply: [kubectl apply -f shop.yaml]
settleSeconds: 20
schedules: 1
parameters: { hangSeconds: { from: 4, to: 8, step: 1, simplest: 5 } }

predictions:
  - id: begin
    kind: classes
    items: [pull, address, place, start, sandbox]
    classes: [kubelet, runtime, network-plugin, kube-proxy, control-plane]
  - id: live
    kind: classes
    items: [signal, ask, renew, decide, report]
    classes: [kubelet, runtime, network-plugin, kube-proxy, control-plane]
  - id: around
    kind: classes
    items: [replace, rules, remove, list]
    classes: [kubelet, runtime, network-plugin, kube-proxy, control-plane]

checks:
  - id: begin
    points: 3
    prediction: begin
    diagnoses:
      - { cell: start, answer: kubelet, message: kubelet-runs, misconception: kubelet/runs-containers }
      - { cell: pull, answer: kubelet, message: kubelet-pulls, misconception: kubelet/runs-containers }
      - cell: address
        answer: kubelet
        message: kubelet-addresses
        misconception: kubelet/makes-the-network
  - id: live
    points: 3
    prediction: live
    diagnoses:
      - { cell: ask, answer: control-plane, message: others-ask, misconception: probes/control-plane-probes }
      - cell: decide
        answer: control-plane
        message: others-decide
        misconception: probes/control-plane-probes
  - id: around
    points: 3
    prediction: around
    diagnoses:
      - { cell: rules, answer: kubelet, message: kubelet-rules, misconception: kubelet/does-everything }
      - cell: replace
        answer: kubelet
        message: kubelet-replaces
        misconception: components/kubelet-replaces-pods
      - cell: remove
        answer: control-plane
        message: server-removes
        misconception: kubelet/deletion-is-at-once

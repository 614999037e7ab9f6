schema: workbook.lab/v2
seed: 71
answer: predictions
kind: ordering
claims: [000-53, 000-87, 002-14, 003-11]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true
setUp:
  - ssh worker-1 'cat > /etc/cni/net.d/05-pods.conflist' < 05-pods.conflist
  - kubectl run a --image=busybox --command -- sleep 3600
  - kubectl wait --for=condition=Ready pod/a --timeout=60s
  - kubectl run b --image=busybox --command -- sleep 3600
  - kubectl wait --for=condition=Ready pod/b --timeout=60s
  - kubectl run c --image=busybox --command -- sleep 3600
  - kubectl wait --for=condition=Ready pod/c --timeout=60s
  - kubectl delete pod b --now

predictions:
  - { id: network, kind: choice, options: [containerd-net, pods, both] }
  - { id: calls, kind: order, steps: [portmap, container, host-local, bridge, loopback, namespace] }
  - { id: address, kind: text }

runs:
  - steps:
      - { show: ssh worker-1 ls /etc/cni/net.d }
      - kubectl run d --image=busybox --command -- sleep 3600
      - kubectl wait --for=condition=Ready pod/d --timeout=60s
      - sleep 1
      - { show: kubectl get pods -o wide }
      # The sandbox begins with its network namespace, whose path every plugin gets.
      - observe: calls
        cel: >-
          events.filter(e, e.reason == "PluginCalled" || e.reason == "CriCalled" && e.facts.call in ["RunPodSandbox", "StartContainer"])
          .map(e, e.reason == "PluginCalled" ? e.facts.plugin : e.facts.call == "RunPodSandbox" ? "namespace" : "container")
      - observe: network
        cel: events.filter(e, e.reason == "CniCalled")[0].facts.network
      - observe: address
        cel: owners.filter(address, owners[address] == "pod/d")[0]

checks:
  - { id: network, prediction: network, diagnoses: [{ answer: both, misconception: cni/every-file-counts }] }
  - id: calls
    points: 3
    prediction: calls
    before:
      - [namespace, bridge]
      - [bridge, host-local]
      - [host-local, portmap]
      - [portmap, container]
      - [namespace, loopback]
      - [loopback, container]
    diagnoses:
      - { pair: [bridge, host-local], message: address-first, misconception: cni/address-comes-first }
      - { pair: [host-local, portmap], message: chained-first, misconception: cni/plugins-stand-alone }
      - { pair: [portmap, container], message: container-first, misconception: cni/containers-get-addresses }
  - id: address
    points: 2
    prediction: address
    diagnoses:
      - { answer: [10.22.0.3, 10.22.0.3/24], message: free-again, misconception: cni/first-gap }
      - { answer: [10.22.0.1, 10.22.0.1/24], message: gateway, misconception: cni/gateway-is-free }

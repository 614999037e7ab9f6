schema: workbook.lab/v2
version: 4
seed: 3009
answer: files
simulatedOnly: own-nodes
cluster:
  workers: 3
  nodes:
    worker-1: { ip: 192.168.64.3, cni: none, images: all }
    worker-2: { ip: 192.168.64.4, cni: none, images: all }
    worker-3: { ip: 192.168.70.3, cni: none, images: all }
  underlay: plain
reducedCluster: everyday
editable: [flannel-config.yaml]
setUp:
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: kube-flannel-cfg, namespace: kube-system }
    data:
      net-conf.json: |
        { "Network": "10.244.0.0/16", "Backend": { "Type": "host-gw" } }
      cni-conf.json: |
        {
          "cniVersion": "1.0.0",
          "name": "cbr0",
          "plugins": [{ "type": "flannel", "delegate": { "hairpinMode": true, "isDefaultGateway": true } }]
        }
    ---
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: kube-flannel, namespace: kube-system }
    spec:
      selector:
        matchLabels: { app: flannel }
      template:
        metadata:
          labels: { app: flannel }
        spec:
          hostNetwork: true
          tolerations:
            - { operator: Exists, effect: NoSchedule }
          serviceAccountName: flannel
          initContainers:
            - name: install-plugin
              image: ghcr.io/flannel-io/flannel-cni-plugin:v1.6.2-flannel1
              command: [cp, /flannel, /opt/cni/bin/flannel]
              volumeMounts:
                - { name: plugins, mountPath: /opt/cni/bin }
            - name: install-config
              image: ghcr.io/flannel-io/flannel:v0.26.7
              command: [cp, /etc/kube-flannel/cni-conf.json, /etc/cni/net.d/10-flannel.conflist]
              volumeMounts:
                - { name: config, mountPath: /etc/kube-flannel }
                - { name: cni, mountPath: /etc/cni/net.d }
          containers:
            - name: flanneld
              image: ghcr.io/flannel-io/flannel:v0.26.7
              args: [--ip-masq, --kube-subnet-mgr]
              securityContext:
                capabilities: { add: [NET_ADMIN, NET_RAW] }
              env:
                - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
                - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
              volumeMounts:
                - { name: config, mountPath: /etc/kube-flannel }
                - { name: run, mountPath: /run/flannel }
          volumes:
            - { name: config, configMap: { name: kube-flannel-cfg } }
            - { name: plugins, hostPath: { path: /opt/cni/bin } }
            - { name: cni, hostPath: { path: /etc/cni/net.d } }
            - { name: run, hostPath: { path: /run/flannel, type: DirectoryOrCreate } }
    ---
    apiVersion: v1
    kind: ServiceAccount
    metadata: { name: flannel, namespace: kube-system }
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: { name: flannel }
    rules:
      - { apiGroups: [""], resources: [pods], verbs: [get] }
      - { apiGroups: [""], resources: [nodes], verbs: [get, list, watch] }
      - { apiGroups: [""], resources: [nodes/status], verbs: [patch] }
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: { name: flannel }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: flannel }
    subjects:
      - { kind: ServiceAccount, name: flannel, namespace: kube-system }
    EOF
  - sleep 15
  - kubectl run pod-1 --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-1"}}' -- sleep 86400
  - kubectl run pod-2 --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-2"}}' -- sleep 86400
  - kubectl run pod-3 --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-3"}}' -- sleep 86400
  - sleep 45
apply:
  - kubectl apply -f flannel-config.yaml
  - kubectl -n kube-system rollout restart daemonset/kube-flannel
mayChange:
  - ConfigMap kube-system/kube-flannel-cfg
  - DaemonSet kube-system/kube-flannel
  - Pod default/*
durationSeconds: 60

replayPictures:
  - { view: journey, for: [reach] }

picture:
  view: packets
  diagnosis: false
  calls: [{ from: pod-1, to: pod-3 }, { from: pod-1, to: pod-2, direct: true }]

checks:
  - id: reach
    points: 2
    conditions:
      - message: reach/agent
        command: kubectl -n kube-system logs -l app=flannel -c flanneld --tail=1 | grep -E 'not simulated|main.go.*(Error|Failed)' | cut -d']' -f2
        matches: ^$
      - message: reach/agent
        command: ssh worker-1 grep NETWORK /run/flannel/subnet.env
        matches: =10\.244\.0\.0/16$
      - each:
          one-two: { from: worker-1, to: worker-2 }
          one-three: { from: worker-1, to: worker-3 }
          two-three: { from: worker-2, to: worker-3 }
        after: &new-pods
          - kubectl run new-on-worker-1 --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-1"}}' -- sleep 86400
          - kubectl run new-on-worker-2 --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-2"}}' -- sleep 86400
          - kubectl run new-on-worker-3 --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-3"}}' -- sleep 86400
          - sleep 10
        ping: { from: default/new-on-<<from>>, to: default/new-on-<<to>>, without: [nat] }
      - message: reach/cni
        command: kubectl -n kube-system get configmap kube-flannel-cfg -o jsonpath='{.data.cni-conf\.json}'
        # The second text is the starter of version 1, from which saved work may have begun.
        cel: >-
          stdout.findAll("\\S+").join("") in [
          '{"cniVersion":"1.0.0","name":"cbr0","plugins":[{"type":"flannel","delegate":{"hairpinMode":true,"isDefaultGateway":true}}]}',
          '{"cniVersion":"1.0.0","name":"cbr0","plugins":[{"type":"flannel","delegate":{"isDefaultGateway":true}}]}']
  - id: direct
    guard: true
    conditions:
      - after: *new-pods
        ping: { from: default/new-on-worker-1, to: default/new-on-worker-2, without: [vxlan] }
  - { id: others, scope: true }
prerequisites: { direct: [reach:reach/agent] }

replies:
  harms: [reach/cni]
  mayBreak: [direct]

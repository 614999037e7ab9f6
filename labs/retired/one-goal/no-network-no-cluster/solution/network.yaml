apiVersion: v1
kind: ConfigMap
metadata:
  name: network
  namespace: kube-system
data:
  10-pods.conflist: |
    {
      "cniVersion": "1.0.0",
      "name": "pods",
      "plugins": [
        {
          "type": "bridge", "bridge": "cni0", "isGateway": true, "ipMasq": true,
          "ipam": { "type": "host-local", "subnet": "RANGE", "routes": [{ "dst": "0.0.0.0/0" }] }
        }
      ]
    }
  worker-1: 10.244.0.0/24
  worker-2: 10.244.1.0/24
  worker-3: 10.244.2.0/24
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: network
  namespace: kube-system
spec:
  selector:
    matchLabels: { app: network }
  template:
    metadata:
      labels: { app: network }
    spec:
      hostNetwork: true
      tolerations:
        - operator: Exists
      containers:
        - name: install
          image: busybox
          command:
            - sh
            - -c
            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.conflist; sleep 1000000
          env:
            - name: NODE
              valueFrom: { fieldRef: { fieldPath: spec.nodeName } }
          volumeMounts:
            - { name: config, mountPath: /config }
            - { name: node, mountPath: /node }
      volumes:
        - name: config
          configMap: { name: network }
        - name: node
          hostPath: { path: /etc/cni/net.d }

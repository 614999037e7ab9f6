apiVersion: v1
kind: ConfigMap
metadata: { name: kube-flannel-cfg, namespace: kube-system }
data:
  net-conf.json: |
    { "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan", "DirectRouting": true } }
  cni-conf.json: |
    {
      "cniVersion": "1.0.0",
      "name": "cbr0",
      "plugins": [{ "type": "flannel", "delegate": { "isDefaultGateway": true } }]
    }

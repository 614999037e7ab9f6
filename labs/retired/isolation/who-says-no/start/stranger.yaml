apiVersion: v1
kind: Pod
metadata: { name: stranger, namespace: kube-public }
spec:
  nodeSelector: { kubernetes.io/hostname: worker-2 }
  containers: [{ name: stranger, image: "nginx:1.27" }]

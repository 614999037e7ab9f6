apiVersion: v1
kind: ConfigMap
metadata: { name: account, namespace: default, resourceVersion: "1" }
data: { total: "200" }

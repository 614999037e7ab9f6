apiVersion: v1
kind: ConfigMap
metadata:
  name: checkout
data:
  # The client's 12 orders share these.
  connections: "1"

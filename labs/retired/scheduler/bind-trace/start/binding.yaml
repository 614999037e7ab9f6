apiVersion: v1
kind: Binding
metadata:
  name: example
target:
  apiVersion: v1
  kind: Node
  name: worker-9

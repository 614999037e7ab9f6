apiVersion: v1
kind: Binding
metadata:
  name: web
target:
  apiVersion: v1
  kind: Node
  name: worker-2

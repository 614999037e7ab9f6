# Write the Pod api for the namespace shop.
apiVersion: v1
kind: Pod
metadata:
  name: api
  namespace: shop

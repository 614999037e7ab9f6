apiVersion: v1
kind: Service
metadata:
  name: ferry
spec:
  selector:
    app: ferry
  ports:
    - port: 80
# Add the Gateway and the HTTPRoute below, each after a line with three dashes.

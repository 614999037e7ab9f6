apiVersion: v1
kind: Service
metadata:
  name: ferry
spec:
  selector:
    app: ferry
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: public
spec:
  gatewayClassName: workbook
  listeners:
    - name: http
      protocol: HTTP
      port: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: ferry
spec:
  parentRefs:
    - name: public
  hostnames:
    - ferry.example
  rules:
    - backendRefs:
        - name: ferry
          port: 80

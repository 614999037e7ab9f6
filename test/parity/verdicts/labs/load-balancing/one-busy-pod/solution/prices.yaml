apiVersion: v1
kind: Service
metadata:
  name: prices
spec:
  selector:
    app: proxy
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: proxy
data:
  default.conf: |
    server {
      listen 8080;
      location / {
        proxy_pass http://prices-pods;
      }
    }
---
apiVersion: v1
kind: Service
metadata:
  name: prices-pods
spec:
  selector:
    app: prices
  ports:
    - port: 80
      targetPort: 8080

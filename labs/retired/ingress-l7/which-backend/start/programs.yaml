apiVersion: v1
kind: ConfigMap
metadata: { name: programs }
data:
  default.conf: |
    server { listen 8001; return 200 "home\n"; }
    server { listen 8002; return 200 "cart\n"; }
    server { listen 8003; return 200 "cart-page\n"; }
    server { listen 8004; return 200 "pay\n"; }
    server { listen 8005; return 200 "partners\n"; }
    server { listen 8006; return 200 "others\n"; }
---
apiVersion: v1
kind: Pod
metadata: { name: programs, labels: { app: programs } }
spec:
  containers:
    - name: web
      image: nginx:1.27
      volumeMounts: [{ name: sites, mountPath: /etc/nginx/conf.d }]
  volumes: [{ name: sites, configMap: { name: programs } }]
---
apiVersion: v1
kind: Service
metadata: { name: home }
spec: { selector: { app: programs }, ports: [{ port: 80, targetPort: 8001 }] }
---
apiVersion: v1
kind: Service
metadata: { name: cart }
spec: { selector: { app: programs }, ports: [{ port: 80, targetPort: 8002 }] }
---
apiVersion: v1
kind: Service
metadata: { name: cart-page }
spec: { selector: { app: programs }, ports: [{ port: 80, targetPort: 8003 }] }
---
apiVersion: v1
kind: Service
metadata: { name: pay }
spec: { selector: { app: programs }, ports: [{ port: 80, targetPort: 8004 }] }
---
apiVersion: v1
kind: Service
metadata: { name: partners }
spec: { selector: { app: programs }, ports: [{ port: 80, targetPort: 8005 }] }
---
apiVersion: v1
kind: Service
metadata: { name: others }
spec: { selector: { app: programs }, ports: [{ port: 80, targetPort: 8006 }] }

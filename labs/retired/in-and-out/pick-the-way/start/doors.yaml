apiVersion: v1
kind: Service
metadata: { name: inside }
spec:
  selector: { app: db }
  ports: [{ port: 9000 }]
---
apiVersion: v1
kind: Service
metadata: { name: nodes }
spec:
  type: NodePort
  selector: { app: db }
  ports: [{ port: 9000, nodePort: 30900 }]
---
apiVersion: v1
kind: Service
metadata: { name: balancer }
spec:
  type: LoadBalancer
  selector: { app: db }
  ports: [{ port: 9000 }]
---
apiVersion: v1
kind: Service
metadata: { name: tea }
spec: { selector: { app: tea }, ports: [{ port: 80, targetPort: 5678 }] }
---
apiVersion: v1
kind: Service
metadata: { name: coffee }
spec: { selector: { app: coffee }, ports: [{ port: 80, targetPort: 5678 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shops }
spec:
  ingressClassName: workbook
  rules:
    - host: tea.example
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }] }
    - host: coffee.example
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: coffee, port: { number: 80 } } } }] }

apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  replicas: 2
  selector:
    matchLabels:
      app: api
  template:
    metadata:
      labels:
        app: api
    spec:
      containers:
        - name: api
          image: workbook.example/tea-shop:1.1
          args: [api]
          envFrom:
            - configMapRef:
                name: shop
          env:
            - name: DATABASE_PASSWORD_FILE
              value: /etc/database/password
          volumeMounts:
            - name: database
              mountPath: /etc/database
          readinessProbe:
            httpGet: { path: /ready, port: 8080 }
            periodSeconds: 5
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
      volumes:
        - name: database
          secret:
            secretName: database
---
apiVersion: v1
kind: Service
metadata:
  name: api
spec:
  selector:
    app: api
  ports:
    - port: 80
      targetPort: 8080

edits:
  deploy/api.yaml: |
    -      containers:
    +      # This migration is quick and safe to repeat, so each new Pod can run it. Any other belongs in a Job.
    +      initContainers:
    +        - name: migrate
    +          image: workbook.example/tea-shop:1.1
    +          args: [migrate]
    +          envFrom:
    +            - configMapRef:
    +                name: shop
    +          env:
    +            - name: DATABASE_PASSWORD
    +              valueFrom:
    +                secretKeyRef: { name: database, key: password }
    +          resources: { requests: { cpu: 50m }, limits: { memory: 128Mi } }
    +      containers:

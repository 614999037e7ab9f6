right:
  full-names:
    edits:
      deploy/settings.yaml: |
        -  API_URL: http://api
        -  DATABASE_HOST: postgres.provider
        +  API_URL: http://api.default.svc.cluster.local:80/
        +  DATABASE_HOST: postgres.provider.svc.cluster.local:5432
  one-api:
    edits:
      deploy/api.yaml: |
        -  replicas: 2
        +  replicas: 1
  with-helm:
    deletes: [deploy/web.yaml, deploy/api.yaml, deploy/settings.yaml]
    files:
      deploy/Chart.yaml: |
        { apiVersion: v2, name: tea, version: 0.1.0 }
      deploy/values.yaml: |
        programs:
          web: { service: web, type: LoadBalancer }
          api: { service: backend, type: ClusterIP }
      deploy/templates/programs.yaml: |
        {{- range $program, $options := .Values.programs }}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: tea-{{ $program }}
        spec:
          replicas: 2
          selector:
            matchLabels:
              app: {{ $program }}
          template:
            metadata:
              labels:
                app: {{ $program }}
            spec:
              containers:
                - name: main
                  image: workbook.example/tea-shop:1.0
                  args:
                    - {{ $program }}
                  env:
                    - { name: API_URL, value: "http://backend" }
                    - { name: DATABASE_HOST, value: postgres.provider }
                    - { name: DATABASE_PASSWORD_FILE, value: /secret/password }
                  volumeMounts: [{ name: secret, mountPath: /secret }]
              volumes: [{ name: secret, secret: { secretName: database } }]
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: {{ $options.service }}
        spec:
          type: {{ $options.type }}
          selector:
            app: {{ $program }}
          ports: [{ port: 80, targetPort: 8080 }]
        {{- end }}
wrong:
  password-in-a-variable:
    edits:
      deploy/api.yaml: |
        -            - name: DATABASE_PASSWORD_FILE
        -              value: /etc/database/password
        +            - name: DATABASE_PASSWORD
        +              valueFrom: { secretKeyRef: { name: database, key: password } }
    fails: password
  sub-path:
    edits:
      deploy/api.yaml: |
        -              mountPath: /etc/database
        +              mountPath: /etc/database/password
        +              subPath: password
    fails: password
    message: password/sub-path
  password-in-the-files:
    files:
      deploy/secret.yaml: |
        apiVersion: v1
        kind: Secret
        metadata: { name: database }
        data: { password: Zmlyc3QtZmx1c2gtMTg0OA== }
    fails: secret
  short-host:
    edits:
      deploy/settings.yaml: |
        -  DATABASE_HOST: postgres.provider
        +  DATABASE_HOST: postgres
    fails: orders
  no-host:
    edits:
      deploy/settings.yaml: |
        -  DATABASE_HOST: postgres.provider
    fails: orders
  own-database:
    edits:
      deploy/settings.yaml: |
        -  DATABASE_HOST: postgres.provider
        +  DATABASE_HOST: postgres
    files:
      deploy/postgres.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: postgres, labels: { app: postgres } }
        spec:
          containers:
            - name: postgres
              image: postgres:17
              env:
                - { name: POSTGRES_USER, value: shop }
                - { name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: database, key: password } } }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: postgres }
        spec: { selector: { app: postgres }, ports: [{ port: 5432 }] }
    fails: orders
    message: orders/elsewhere

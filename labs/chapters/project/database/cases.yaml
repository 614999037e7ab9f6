right:
  deployment-with-a-claim:
    files:
      deploy/database.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: ledger }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 2Gi } } }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: database }
        spec: { selector: { app: database }, ports: [{ port: 5432 }] }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: postgres }
        spec:
          strategy: { type: Recreate }
          selector: { matchLabels: { app: database } }
          template:
            metadata: { labels: { app: database } }
            spec:
              containers:
                - name: server
                  image: postgres:17
                  env:
                    - { name: POSTGRES_USER, value: shop }
                    - { name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: database, key: password } } }
                  volumeMounts: [{ name: ledger, mountPath: /var/lib/postgresql/data }]
              volumes: [{ name: ledger, persistentVolumeClaim: { claimName: ledger } }]
  headless-service:
    edits:
      deploy/database.yaml: |
        -  ports:
        +  clusterIP: None
        +  ports:
      deploy/settings.yaml: |
        -  DATABASE_HOST: database
        +  DATABASE_HOST: database-0.database
  plain-dump:
    edits:
      deploy/backup.yaml: |
        -  schedule: "0 3 * * *"
        +  schedule: "@daily"
        @@
        -                - pg_dump -h database -U shop --clean --if-exists -f /backups/new.sql && mv /backups/new.sql /backups/shop.sql
        +                - pg_dump -h database -U shop > /backups/shop.sql
        @@
        -              command: [psql, -h, database, -U, shop, -v, ON_ERROR_STOP=1, -f, /backups/shop.sql]
        +              command: [psql, -h, database, -U, shop, -f, /backups/shop.sql]
  one-transaction:
    edits:
      deploy/backup.yaml: |
        -              command: [psql, -h, database, -U, shop, -v, ON_ERROR_STOP=1, -f, /backups/shop.sql]
        +              command: [psql, -h, database, -U, shop, --set=ON_ERROR_STOP=on, --single-transaction, -f, /backups/shop.sql]
wrong:
  parent-directory:
    edits:
      deploy/database.yaml: |
        -            - { name: data, mountPath: /var/lib/postgresql/data }
        +            - { name: data, mountPath: /var/lib/postgresql }
    fails: database
    message: database/parent
  other-directory:
    edits:
      deploy/database.yaml: |
        -            - { name: data, mountPath: /var/lib/postgresql/data }
        +            - { name: data, mountPath: /data }
    fails: database
  two-databases:
    edits:
      deploy/database.yaml: |
        -  serviceName: database
        +  serviceName: database
        +  replicas: 2
    fails: database
    message: database/several
  weekly-backup:
    edits:
      deploy/backup.yaml: |
        -  schedule: "0 3 * * *"
        +  schedule: "0 3 * * 0"
    fails: backup
    message: backup/schedule
  wrong-host:
    edits:
      deploy/backup.yaml: |
        -                - pg_dump -h database -U shop --clean --if-exists -f /backups/new.sql && mv /backups/new.sql /backups/shop.sql
        +                - pg_dump -U shop -f /backups/shop.sql
    fails: backup
  backup-in-the-container:
    edits:
      deploy/backup.yaml: |
        -                - pg_dump -h database -U shop --clean --if-exists -f /backups/new.sql && mv /backups/new.sql /backups/shop.sql
        +                - pg_dump -h database -U shop -f /tmp/shop.sql
    fails: restore
  scheduled-restore:
    edits:
      deploy/backup.yaml: |
        -  suspend: true
    fails: restore
    message: restore/scheduled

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
        -                  pg_dump --clean --if-exists -f /backups/partial
        +                  pg_dump > /backups/partial
      restore/job.yaml: |
        -              psql -v ON_ERROR_STOP=1 --single-transaction -f "$file"
        +              psql -f "$file"
  compressed:
    edits:
      deploy/backup.yaml: |
        -                  pg_dump --clean --if-exists -f /backups/partial
        +                  pg_dump --clean --if-exists | gzip > /backups/partial
      restore/job.yaml: |
        -              grep '^-- PostgreSQL database dump complete' "$file" || { echo 'That backup is incomplete.'; exit 1; }
        @@
        -              psql -v ON_ERROR_STOP=1 --single-transaction -f "$file"
        +              gunzip -c "$file" | psql --set=ON_ERROR_STOP=on
  custom-format:
    edits:
      deploy/backup.yaml: |
        -                  pg_dump --clean --if-exists -f /backups/partial
        +                  pg_dump -Fc -f /backups/partial
      restore/job.yaml: |
        -              grep '^-- PostgreSQL database dump complete' "$file" || { echo 'That backup is incomplete.'; exit 1; }
        @@
        -              psql -v ON_ERROR_STOP=1 --single-transaction -f "$file"
        +              pg_restore --clean --if-exists -d shop "$file"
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
        -                - { name: PGHOST, value: database }
    fails: backup
  backup-in-the-container:
    edits:
      deploy/backup.yaml: |
        -                  mv /backups/partial "/backups/shop-$(date +%Y%m%d-%H%M%S).sql"
        +                  mv /backups/partial /tmp/shop.sql
    fails: restore
  backup-beside-the-data:
    edits:
      deploy/backup.yaml: |
        -              persistentVolumeClaim: { claimName: backups }
        +              persistentVolumeClaim: { claimName: data-database-0 }
      restore/job.yaml: |
        -          persistentVolumeClaim: { claimName: backups }
        +          persistentVolumeClaim: { claimName: data-database-0 }
    fails: backup-apart
  no-restore:
    deletes: [restore/job.yaml]
    fails: restore
    message: restore/none
  applied-restore:
    files:
      deploy/restore.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata: { name: restore }
        spec:
          template:
            metadata: { labels: { app: restore } }
            spec: { restartPolicy: Never, containers: [{ name: restore, image: "postgres:17", command: ["true"] }] }
    fails: restore
    message: restore/applied
  scheduled-restore:
    files:
      deploy/restore.yaml: |
        apiVersion: batch/v1
        kind: CronJob
        metadata: { name: restore }
        spec:
          schedule: "@yearly"
          jobTemplate:
            spec:
              template:
                metadata: { labels: { app: restore } }
                spec: { restartPolicy: Never, containers: [{ name: restore, image: "postgres:17", command: ["true"] }] }
    fails: restore
    message: restore/scheduled

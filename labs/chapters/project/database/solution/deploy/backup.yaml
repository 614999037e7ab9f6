apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 1Gi }
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
spec:
  schedule: "0 3 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 600
      backoffLimit: 2
      template:
        metadata:
          labels:
            app: backup
        spec:
          restartPolicy: Never
          containers:
            - name: backup
              image: postgres:17
              command: [sh, -ec]
              # The shop replaces a dropped table with an empty one, which must not become the latest backup.
              # A dump gets its dated name only once it is complete.
              args:
                - |
                  orders=$(psql -tA -c 'SELECT count(*) FROM orders')
                  if [ "$orders" -eq 0 ]; then echo 'There are no orders to back up.'; exit 1; fi
                  pg_dump --clean --if-exists -f /backups/partial
                  mv /backups/partial "/backups/shop-$(date +%Y%m%d-%H%M%S).sql"
                  find /backups -maxdepth 1 -name 'shop-*' -mtime +30 -delete
                  ls /backups
              env:
                - { name: PGHOST, value: database }
                - { name: PGUSER, value: shop }
                - name: PGPASSWORD
                  valueFrom:
                    secretKeyRef: { name: database, key: password }
              resources:
                requests: { cpu: 50m }
                limits: { memory: 128Mi }
              volumeMounts:
                - { name: backups, mountPath: /backups }
          volumes:
            - name: backups
              persistentVolumeClaim: { claimName: backups }

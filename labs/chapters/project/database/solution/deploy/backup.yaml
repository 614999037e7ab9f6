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
  jobTemplate:
    spec:
      template:
        metadata:
          labels:
            app: backup
        spec:
          restartPolicy: Never
          containers:
            - name: backup
              image: postgres:17
              # A dump that fails must not replace the last good one.
              command:
                - sh
                - -c
                - pg_dump -h database -U shop --clean --if-exists -f /backups/new.sql && mv /backups/new.sql /backups/shop.sql
              env:
                - name: PGPASSWORD
                  valueFrom:
                    secretKeyRef: { name: database, key: password }
              volumeMounts:
                - { name: backups, mountPath: /backups }
          volumes:
            - name: backups
              persistentVolumeClaim: { claimName: backups }
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: restore
spec:
  # It is only started by hand, so its schedule has no effect.
  suspend: true
  schedule: "0 0 1 1 *"
  jobTemplate:
    spec:
      template:
        metadata:
          labels:
            app: restore
        spec:
          restartPolicy: Never
          containers:
            - name: restore
              image: postgres:17
              command: [psql, -h, database, -U, shop, -v, ON_ERROR_STOP=1, -f, /backups/shop.sql]
              env:
                - name: PGPASSWORD
                  valueFrom:
                    secretKeyRef: { name: database, key: password }
              volumeMounts:
                - { name: backups, mountPath: /backups }
          volumes:
            - name: backups
              persistentVolumeClaim: { claimName: backups }

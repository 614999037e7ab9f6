# This replaces the current orders, so it stays outside deploy/. Start it with `sh provided/restore.sh`.
apiVersion: batch/v1
kind: Job
metadata:
  name: restore
spec:
  activeDeadlineSeconds: 600
  backoffLimit: 0
  template:
    metadata:
      labels:
        app: restore
    spec:
      restartPolicy: Never
      containers:
        - name: restore
          image: postgres:17
          command: [sh, -ec]
          # A dump that is cut off can restore some of the rows without an error, so it must have its closing comment.
          # The Job also saves what it replaces. If the latest backup is from after the accident, name an earlier file.
          args:
            - |
              file=$(ls /backups/shop-* | tail -n 1)
              echo "Restoring ${file:?there is no backup}"
              grep '^-- PostgreSQL database dump complete' "$file" || { echo 'That backup is incomplete.'; exit 1; }
              pg_dump --clean --if-exists -f "/backups/replaced-$(date +%Y%m%d-%H%M%S).sql"
              psql -v ON_ERROR_STOP=1 --single-transaction -f "$file"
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

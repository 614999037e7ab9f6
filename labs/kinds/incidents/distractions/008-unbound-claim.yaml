version: 1
touches: []
change:
  - |-
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <<db>>-restore-test }
    spec:
      storageClassName: cold-storage
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 20Gi } }
    EOF

version: 1
touches: [namespace]
change:
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: batch/v1
    kind: Job
    metadata: { name: monthly-export }
    spec:
      backoffLimit: 0
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: export
              image: busybox:1.37
              command: [sh, -c, "echo 'export: no month was given' >&2; exit 2"]
              resources: { requests: { cpu: 10m }, limits: { memory: 16Mi } }
    EOF

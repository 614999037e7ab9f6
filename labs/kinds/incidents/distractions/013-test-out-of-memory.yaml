version: 1
touches: []
change:
  - |-
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: Pod
    metadata: { name: memory-test }
    spec:
      restartPolicy: Never
      containers:
        - name: stress
          image: polinux/stress
          command: [stress, --vm, "1", --vm-bytes, 64M, --vm-hang, "0"]
          resources: { limits: { memory: 32Mi } }
    EOF

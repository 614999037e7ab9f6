version: 1
touches: []
change:
  - |-
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: Pod
    metadata: { name: log-shipper }
    spec:
      volumes: [{ name: settings, configMap: { name: log-shipper } }]
      containers:
        - name: shipper
          image: busybox:1.37
          command: [sleep, "3600"]
          volumeMounts: [{ name: settings, mountPath: /etc/shipper }]
    EOF

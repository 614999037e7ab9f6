version: 1
touches: []
variables:
  staging: [staging, qa, acceptance]
change:
  - kubectl create namespace <<staging>>
  - |-
    kubectl -n <<staging>> create -f - <<'EOF'
    apiVersion: v1
    kind: Pod
    metadata: { name: <<web>> }
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe: { httpGet: { path: /, port: 8081 }, periodSeconds: 30 }
    EOF

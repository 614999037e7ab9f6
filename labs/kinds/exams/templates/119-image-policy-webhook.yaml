covers: { cks: supply-chain/artifacts }
chapter: api-server
variables:
  k: kubectl -n <<namespace>>
  address: [10.96.0.50, 10.96.0.64, 10.96.0.77]
  directory: /etc/kubernetes/pki/admission
  try: <<k>> run admission-probe --image
cluster: { kubeadm: true }
setUp:
  - kubectl -n kube-system run image-policy --image=workbook.example/image-policy:1.0
  - kubectl -n kube-system expose pod image-policy --port=443 --target-port=8443 --cluster-ip=<<address>>
  - sleep 12
  - |-
    ssh control-plane 'mkdir -p <<directory>>; cat > <<directory>>/config.yaml' <<'EOF'
    apiVersion: apiserver.config.k8s.io/v1
    kind: AdmissionConfiguration
    plugins:
      - name: ImagePolicyWebhook
        configuration:
          imagePolicy:
            kubeConfigFile: <<directory>>/backend.conf
            allowTTL: 50
            denyTTL: 50
            retryBackoff: 500
            defaultAllow: true
    EOF
  - |-
    ssh control-plane 'cat > <<directory>>/backend.conf' <<'EOF'
    apiVersion: v1
    kind: Config
    clusters:
      - name: backend
        cluster:
          certificate-authority: /etc/kubernetes/pki/ca.crt
          server: https://backend.invalid
    contexts:
      - name: backend
        context: { cluster: backend }
    current-context: backend
    EOF
durationSeconds: 60
checks:
  - id: asked
    points: 3
    conditions: [{ command: "<<try>>=nginx:latest", matches: image policy webhook backend denied }]
  - id: closed
    points: 2
    conditions:
      - after: [kubectl -n kube-system delete pod image-policy --now, sleep 3]
        command: <<try>>=busybox:1.36.1
        matches: Forbidden
  - id: permitted
    guard: true
    conditions: [{ command: "<<try>>=nginx:1.27" }]
  - id: plugins
    guard: true
    conditions:
      - command: ssh worker-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf label node worker-1 node-restriction.kubernetes.io/probe=yes
        matches: Forbidden
solution: |
  ssh control-plane
  sed -i 's|backend.invalid|<<address>>/tags|' <<directory>>/backend.conf
  sed -i 's/defaultAllow: true/defaultAllow: false/' <<directory>>/config.yaml
  sed -i 's|=NodeRestriction|&,ImagePolicyWebhook\n    - --admission-control-config-file=<<directory>>/config.yaml|' /etc/kubernetes/manifests/kube-apiserver.yaml
  exit
right:
  closed-by-default: { replace: { "s/defaultAllow: true/defaultAllow: false/": /defaultAllow/d } }
  flag-repeated: { replace: { "&,ImagePolicyWebhook": '&\n    - --enable-admission-plugins=ImagePolicyWebhook' } }
wrong:
  fails-open: { replace: { "defaultAllow: false": "defaultAllow: true" }, fails: closed }
  plugin-replaced: { replace: { "&,Image": =Image }, fails: plugins }

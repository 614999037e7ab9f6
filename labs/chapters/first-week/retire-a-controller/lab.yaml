schema: workbook.lab/v2
seed: 621
answer: commands
editable: [kiosk.yaml]
cluster:
  nodes: [{ name: worker-1, images: all }]
  flows:
    - name: visitors
      to: { serviceIp: 10.96.0.80 }
      exchange: { kind: http, port: 80, path: / }
      ratePerSecond: 200
      waitsForBackends: true
setUp:
  - kubectl create namespace visits
  - kubectl config set-context --current --namespace=visits
  - |-
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: ReplicationController
    metadata: { name: kiosk-v1 }
    spec:
      replicas: 2
      selector: { app: kiosk, version: v1 }
      template:
        metadata:
          labels: { app: kiosk, version: v1 }
        spec:
          containers:
            - name: kiosk
              image: workbook.example/web-app:1.0
              env: [{ name: DRAIN_SECONDS, value: "0" }]
              ports: [{ name: http, containerPort: 8080 }]
    EOF
  - sleep 8
  - kubectl set image replicationcontroller/kiosk-v1 kiosk=workbook.example/web-app:2.0
  - |-
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: Service
    metadata: { name: kiosk }
    spec:
      clusterIP: 10.96.0.80
      selector: { app: kiosk }
      ports: [{ port: 80, targetPort: http }]
    EOF
  - sleep 3
  # The learner's login: a client certificate of the team's group, which replaces the administrator's.
  - kubectl create rolebinding team --clusterrole=edit --group=visits-team
  - kubectl create clusterrole overview --verb=get,list,watch --resource=nodes,namespaces
  - kubectl create clusterrolebinding overview --clusterrole=overview --group=visits-team
  # A short key is generated faster.
  - openssl req -new -newkey rsa:1024 -nodes -keyout /tmp/sam.key -subj /CN=sam/O=visits-team -out /tmp/sam.csr
  - |-
    kubectl create -f - <<EOF
    apiVersion: certificates.k8s.io/v1
    kind: CertificateSigningRequest
    metadata: { name: sam }
    spec:
      request: $(base64 < /tmp/sam.csr)
      signerName: kubernetes.io/kube-apiserver-client
      usages: [client auth]
    EOF
  - kubectl certificate approve sam
  - kubectl wait csr/sam --for=jsonpath='{.status.certificate}'
  - kubectl get csr sam -o jsonpath='{.status.certificate}' | base64 -d > /tmp/sam.crt
  - kubectl config set-credentials sam --client-certificate=/tmp/sam.crt --client-key=/tmp/sam.key --embed-certs
  - kubectl config set-context museum --cluster=kubernetes --user=sam --namespace=visits
  - kubectl config use-context museum
  - kubectl config delete-context kubernetes-admin@kubernetes
  - kubectl config delete-user kubernetes-admin
  - rm /tmp/sam.*
mayChange: [ReplicationController visits/kiosk-v1, Pod visits/*, Service visits/kiosk spec.selector]
durationSeconds: 15
# The later rollout meets a busy kube-proxy, so that it cannot pass by luck.
faults:
  - { atSeconds: 14, delay: { from: control-plane/kube-apiserver, to: worker-1/kube-proxy, millis: 500 } }

picture:
  view: requests
  traffic: visitors
  apps:
    - name: kiosk
      namespace: visits
      replicas: 2
      image: workbook.example/web-app:1.0
      parts:
        - kind: probe
          command: kubectl get deployment kiosk -n visits -o json | jq -r '.spec.template.spec.containers[0].readinessProbe // empty | .httpGet.path // "set"'
          matches: .
        - kind: timer
          name: preStop
          command: kubectl get deployment kiosk -n visits -o json | jq -r '.spec.template.spec.containers[0].lifecycle.preStop // empty | if .sleep then "sleep \(.sleep.seconds)" else "exec" end'
          matches: .
    - { name: kiosk-v1, namespace: visits, absent: true }
  requests:
    - { service: kiosk, to: kiosk }
  facts:
    probe:
      source: deployments
      value: "Containers:\n"
      lacks: readiness*
      look: kubectl get deployment kiosk -n visits -o yaml
      hides: [part probe]
    pause:
      source: deployments
      value: terminationGracePeriodSeconds
      lacks: preStop
      look: kubectl get deployment kiosk -n visits -o yaml
      hides: [part preStop]

checks:
  - id: deployment
    points: 2
    conditions:
      - { object: deployment/kiosk, namespace: visits, field: status.readyReplicas, equals: 2 }
      - message: deployment/version
        object: deployment/kiosk
        namespace: visits
        field: spec.template.spec.containers.*.image
        equals: workbook.example/web-app:1.0
  - id: retired
    points: 2
    conditions:
      - { object: replicationcontroller/kiosk-v1, namespace: visits, absent: true }
      - message: retired/pods
        objects: pods
        namespace: visits
        cel: "!objects.exists(p, p.metadata.name.startsWith('kiosk-v1-') && p.metadata.?generateName.orValue('') == 'kiosk-v1-')"
        observed: objects.filter(p, p.metadata.?generateName.orValue('') == 'kiosk-v1-').map(p, p.metadata.name).join(", ")
  - id: visitors
    guard: true
    critical: true
    conditions:
      - { traffic: visitors }
  - id: next-release
    points: 2
    conditions:
      - { message: deployment, object: deployment/kiosk, namespace: visits, field: status.readyReplicas, equals: 2 }
      - after:
          - kubectl rollout restart deployment/kiosk -n visits
          - kubectl rollout status deployment/kiosk -n visits --timeout=90s
          - sleep 10
        traffic: visitors
prerequisites: { next-release: [deployment, visitors] }

replies:
  harms: [deployment/version]

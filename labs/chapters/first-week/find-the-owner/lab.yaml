schema: workbook.lab/v2
version: 2
seed: 621
answer: commands
cluster:
  nodes: [{ name: worker-1, images: all }]
  addOns: [flux, keda]
setUp:
  - kubectl create namespace visits
  - kubectl config set-context --current --namespace=visits
  - git config --global user.name Sam
  - git config --global user.email sam@museum.example
  - git init -q -b main /tmp/museum
  - cd /tmp/museum
  - mkdir -p base clusters/north clusters/south
  - |-
    cat > base/apps.yaml <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: map
      labels:
        app.kubernetes.io/managed-by: Helm
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: map
      template:
        metadata:
          labels:
            app: map
        spec:
          containers:
            - name: map
              image: nginx:1.27
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: tickets
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: tickets
      template:
        metadata:
          labels:
            app: tickets
        spec:
          containers:
            - name: tickets
              image: workbook.example/web-app:1.0
    EOF
  - printf 'resources:\n  - apps.yaml\n' > base/kustomization.yaml
  - |-
    cat > clusters/south/kustomization.yaml <<'EOF'
    namespace: visits
    resources:
      - ../../base
    replicas:
      - name: map
        count: 1
    EOF
  - head -3 clusters/south/kustomization.yaml > clusters/north/kustomization.yaml
  - git add .
  - git commit -q -m "Add tickets, and map as helm template prints it" --author="Bo Chen <bo@museum.example>" --date="90 days ago"
  - git push -q https://git.workbook.example/museum.git main
  - cd; rm -rf /tmp/museum
  - helm repo add workbook https://charts.workbook.example
  - helm install tours workbook/web --version 1.0.0 --set page="Tours start at ten"
  - kubectl create deployment cloakroom --image=workbook.example/web-app:1.0
  - |-
    kubectl create -f - <<'EOF'
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: { name: morning-rush }
    spec:
      scaleTargetRef: { name: cloakroom }
      minReplicaCount: 1
      maxReplicaCount: 4
      advanced:
        horizontalPodAutoscalerConfig:
          behavior: { scaleDown: { stabilizationWindowSeconds: 0 } }
      triggers:
        - type: cron
          metadata: { timezone: Etc/UTC, start: 0 9 * * *, end: 0 11 * * *, desiredReplicas: "4" }
    EOF
  - kubectl create cronjob takings --image=busybox:1.37 --schedule='0 22 * * *' -- echo counted
  - kubectl create serviceaccount flux
  - kubectl create rolebinding flux --clusterrole=admin --serviceaccount=visits:flux
  - flux create source git museum -n visits --url=https://git.workbook.example/museum.git --branch=main --interval=30s
  - flux create kustomization visits -n visits --source=museum --path=clusters/south --prune --service-account=flux --interval=1m
  - kubectl wait deployments --all --for=condition=Available
  - kubectl create role scalers --verb='*' --resource=scaledobjects.keda.sh
  - kubectl create rolebinding scalers --role=scalers --group=visits-team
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
mayChange:
  - Deployment visits/map
  - Deployment visits/tours
  - Deployment visits/cloakroom
  - HorizontalPodAutoscaler visits/*
  - ScaledObject visits/*
  - Secret visits/sh.helm.release.*
  - ConfigMap visits/tours
  - Service visits/tours
mustSurvive: [Deployment visits/*]
durationSeconds: 45

picture:
  view: apps
  owners: true
  apps:
    - name: map
      namespace: visits
      replicas: 3
      parts:
        - kind: file
          name: clusters/south
          command: git clone -q https://git.workbook.example/museum.git /tmp/check && kubectl kustomize /tmp/check/clusters/south | yq 'select(.metadata.name == "map") | .spec.replicas'
          wanted: "3"
    - name: tours
      namespace: visits
      replicas: 3
      parts:
        - kind: chart
          name: manifest
          command: &helm helm get manifest tours -n visits | yq 'select(.kind == "Deployment") | .spec.replicas'
          wanted: "3"
        - { kind: page, wanted: Tours start at ten }
    - name: cloakroom
      namespace: visits
      replicas: 3
      parts:
        - kind: timer
          name: morning-rush
          command: kubectl get scaledobjects -n visits -o jsonpath='{.items[0].spec.minReplicaCount}'
          wanted: "3"
  facts:
    flux:
      source: [deployments, kustomizations]
      value: [kustomize.toolkit.fluxcd.io/name, Kustomization]
      look: kubectl describe deployment map -n visits
      hides: [owner map, part clusters/south]
    helm:
      source: [deployments, secrets]
      value: [release-name tours, tours*deployed]
      look: kubectl describe deployment tours -n visits
      hides: [owner tours, part manifest]
    scaler:
      source: [horizontalpodautoscalers, scaledobjects]
      value: morning-rush
      look: kubectl get all -n visits
      hides: [owner cloakroom, part morning-rush]

checks:
  - id: map
    points: 2
    conditions:
      - { object: deployment/map, namespace: visits, field: status.readyReplicas, equals: 3 }
      - message: map/source
        after: [kubectl scale deployment map -n visits --replicas=1, flux reconcile kustomization visits -n visits]
        object: deployment/map
        namespace: visits
        field: spec.replicas
        equals: 3
  - id: tours
    points: 2
    conditions:
      - { object: deployment/tours, namespace: visits, field: status.readyReplicas, equals: 3 }
      - { message: tours/source, command: *helm, matches: ^3$ }
  - id: cloakroom
    points: 2
    conditions:
      - { object: deployment/cloakroom, namespace: visits, field: status.readyReplicas, equals: 3 }
      - message: cloakroom/source
        objects: scaledobjects.keda.sh
        namespace: visits
        cel: objects.exists(o, o.spec.scaleTargetRef.name == "cloakroom" && o.spec.?minReplicaCount.orValue(0) == 3)
        observed: objects.map(o, string(o.spec.?minReplicaCount.orValue(0))).join(", ")
  - id: same
    guard: true
    conditions:
      - { message: same/chart, command: "helm list -n visits -o json | jq -r '.[].chart'", matches: ^web-1\.0\.0$ }
      - {
          message: same/page,
          object: configmap/tours,
          namespace: visits,
          cel: 'object.data["index.html"].trim() == "Tours start at ten"',
          observed: 'object.data["index.html"]',
        }
      - message: same/rush
        object: scaledobjects.keda.sh/morning-rush
        namespace: visits
        cel: >-
          object.spec.?maxReplicaCount.orValue(100) >= 4 &&
          object.metadata.?annotations["autoscaling.keda.sh/paused"].orValue("") != "true" &&
          object.metadata.?annotations["autoscaling.keda.sh/paused-replicas"].orValue("") == "" &&
          object.spec.triggers.exists(t, t.metadata.?desiredReplicas.orValue("") == "4" &&
          t.metadata.start == "0 9 * * *" && t.metadata.end == "0 11 * * *")
      - { message: same/tickets, object: deployment/tickets, namespace: visits, field: status.readyReplicas, equals: 2 }
  - id: elsewhere
    guard: true
    conditions:
      - command: git clone -q https://git.workbook.example/museum.git /tmp/check && kubectl kustomize /tmp/check/clusters/north | yq 'select(.metadata.name == "map") | .spec.replicas'
        matches: ^1$

diagnoses:
  - message: cloakroom/hpa
    checks: [cloakroom]
    holds: >-
      events.exists(e, e.kind == "HorizontalPodAutoscaler" && e.user == "sam" && e.reason.startsWith("Object"))
      && !events.exists(e, e.kind == "ScaledObject" && e.user == "sam" && e.reason.startsWith("Object"))

replies:
  mayBreak: [Kustomization visits/visits spec.suspend, GitRepository visits/museum spec.suspend]

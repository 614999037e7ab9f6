schema: workbook.lab/v2
seed: 621
answer: commands
cluster:
  nodes: [{ name: worker-1, images: all }]
  addOns: [flux]
  outside: [{ name: db-2, ports: [5432] }]
  flows:
    - name: visitors
      to: { serviceIp: 10.96.0.80 }
      exchange: { kind: http, port: 80, path: / }
      ratePerSecond: 20
      waitsForBackends: true
setUp:
  - kubectl create namespace visits
  - kubectl config set-context --current --namespace=visits
  - git config --global user.name Sam
  - git config --global user.email sam@museum.example
  - git init -q -b main /tmp/tickets
  - cd /tmp/tickets
  - mkdir production
  - |-
    cat > production/tickets.yaml <<'EOF'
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
              image: workbook.example/api-with-database:1.0
              env:
                - name: DEPENDS_ON
                  value: db-1:5432
                - name: LOG_LEVEL
                  value: info
                - name: PRICE
                  value: "14"
              readinessProbe:
                httpGet: { path: /livez, port: 8080 }
                periodSeconds: 2
              lifecycle:
                preStop:
                  sleep: { seconds: 2 }
    EOF
  - git add .
  - git commit -q -m "Add tickets" --author="Bo Chen <bo@museum.example>" --date="90 days ago"
  - git push -q https://git.workbook.example/tickets.git main
  - kubectl create serviceaccount flux
  - kubectl create rolebinding flux --clusterrole=admin --serviceaccount=visits:flux
  - flux create source git tickets -n visits --url=https://git.workbook.example/tickets.git --branch=main --interval=1m
  - flux create kustomization tickets -n visits --source=tickets --path=production --target-namespace=visits --prune --service-account=flux --interval=1m
  - flux suspend kustomization tickets -n visits
  - kubectl set env deployment/tickets LOG_LEVEL=debug
  - kubectl annotate deployment tickets kubernetes.io/change-cause="Ana, INC-31 - more log lines while we search. They show card numbers, so undo this."
  - kubectl set env deployment/tickets DEPENDS_ON=db-2:5432
  - kubectl annotate deployment tickets kubernetes.io/change-cause="Ana, INC-31 - the database server is dead. Its standby has taken over for good."
  - sed -i 's/"14"/"16"/' production/tickets.yaml
  - git commit -q -a -m "Raise the price to 16 euros" -m "The board has decided. It applies from the next release." --author="Bo Chen <bo@museum.example>"
  - git push -q https://git.workbook.example/tickets.git main
  - flux reconcile source git tickets -n visits
  - cd; rm -rf /tmp/tickets
  - kubectl rollout status deployment/tickets
  - kubectl create service clusterip tickets --tcp=80:8080 --clusterip=10.96.0.80
  - sleep 5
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
mayChange: [Deployment visits/tickets, Kustomization visits/tickets]
durationSeconds: 80

picture:
  view: requests
  traffic: visitors
  apps:
    - name: tickets
      namespace: visits
      replicas: 2
      image: workbook.example/api-with-database:2.0
      parts:
        - kind: database
          name: Git/Pod
          command: >-
            git clone -q https://git.workbook.example/tickets.git /tmp/check;
            committed=$(cat /tmp/check/production/* | grep -o 'db-[0-9]' | tail -1);
            running=$(kubectl exec deployment/tickets -n visits -- printenv DEPENDS_ON | cut -d: -f1);
            echo $committed/$running
          matches: ^db-2/db-2$
        - kind: variable
          name: PRICE
          command: kubectl exec deployment/tickets -n visits -- printenv PRICE
          matches: ^16$
        - kind: variable
          name: LOG_LEVEL
          command: kubectl exec deployment/tickets -n visits -- printenv LOG_LEVEL
          matches: ^info$
        - kind: lock
          name: suspend
          command: kubectl get kustomization tickets -n visits -o json | jq '.spec.suspend // false'
          wanted: "false"
  requests:
    - { service: tickets, to: tickets }
  facts:
    drift:
      source: [deployments, pods, replicasets]
      value: db-2
      look: kubectl describe deployment tickets -n visits
      hides: [part Git/Pod, part PRICE, part LOG_LEVEL]
    suspended:
      source: kustomizations
      value: [suspend true, tickets*True True, tickets*True False]
      look: kubectl get kustomization tickets -n visits -o yaml
      hides: [part suspend]

checks:
  - id: released
    points: 2
    conditions:
      - object: deployment/tickets
        namespace: visits
        field: spec.template.spec.containers.*.image
        equals: workbook.example/api-with-database:2.0
      - message: released/ready
        object: deployment/tickets
        namespace: visits
        cel: object.status.?readyReplicas.orValue(0) == 2 && object.status.?updatedReplicas.orValue(0) == 2 && object.status.replicas == 2
        observed: string(object.status.?readyReplicas.orValue(0)) + "/" + string(object.status.?replicas.orValue(0))
  - id: flux
    points: 2
    conditions:
      - object: kustomizations.kustomize.toolkit.fluxcd.io/tickets
        namespace: visits
        cel: "!object.spec.?suspend.orValue(false)"
      - message: flux/source
        after:
          - kubectl set image deployment/tickets -n visits '*=workbook.example/api-with-database:1.0'
          - flux reconcile kustomization tickets -n visits --with-source
        object: deployment/tickets
        namespace: visits
        field: spec.template.spec.containers.*.image
        equals: workbook.example/api-with-database:2.0
  - id: intended
    points: 2
    conditions:
      - { message: intended/price, command: kubectl exec deployment/tickets -n visits -- printenv PRICE, matches: ^16$ }
      - {
          message: intended/log,
          command: kubectl exec deployment/tickets -n visits -- printenv LOG_LEVEL,
          matches: ^info$,
        }
  - id: visitors
    guard: true
    critical: true
    conditions:
      - { traffic: visitors }
      - {
          message: visitors/database,
          command: kubectl exec deployment/tickets -n visits -- printenv DEPENDS_ON,
          matches: "^db-2:5432$",
        }

replies:
  mayBreak: [GitRepository visits/tickets spec.suspend]

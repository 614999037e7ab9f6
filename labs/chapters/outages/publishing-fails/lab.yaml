schema: workbook.lab/v2
version: 2
seed: 605
answer: commands
cluster:
  nodes:
    - { name: worker-1, images: all }
mayChange: anything
mustSurvive: [Namespace *, Ingress billing/payments]
setUp:
  - |-
    cat > team.yaml <<'EOF'
    apiVersion: v1
    kind: Namespace
    metadata:
      name: TEAM
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: ingress-TEAM
      namespace: TEAM
    spec:
      selector:
        matchLabels: { app: ingress }
      template:
        metadata:
          labels: { app: ingress }
        spec:
          containers:
            - name: checker
              image: workbook.example/ingress-checker:1.0
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: ingress-admission
      namespace: TEAM
    spec:
      selector: { app: ingress }
      ports: [{ port: 443, targetPort: 8443 }]
    ---
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: ingress-TEAM
    webhooks:
      - name: validate.ingress.example.com
        admissionReviewVersions: [v1]
        sideEffects: None
        failurePolicy: Fail
        rules:
          - apiGroups: [networking.k8s.io]
            apiVersions: [v1]
            operations: [CREATE, UPDATE]
            resources: [ingresses]
        clientConfig:
          caBundle: Y2E=
          service: { name: ingress-admission, namespace: TEAM, path: /validate }
    EOF
  - sed s/TEAM/billing/ team.yaml | kubectl apply -f -
  - sed s/TEAM/search/ team.yaml | kubectl apply -f -
  - sleep 10
  - kubectl create ingress payments -n billing --class=billing --rule='pay.example.com/*=payments:80'
  # Two installations fail halfway: one gets no CA certificate, and the other no Pod.
  - sed -e s/TEAM/archive/ -e /caBundle/d team.yaml | kubectl apply -f -
  - kubectl create namespace maps
  - kubectl create quota trial -n maps --hard=pods=0
  - sed s/TEAM/maps/ team.yaml | kubectl apply -f -
  - rm team.yaml
  - sleep 10
settleSeconds: 10

picture:
  view: webhooks
  requests:
    - label: Ingress
      namespace: billing
      command: kubectl create ingress check -n billing --class=billing --rule='check.example.com/*=web:80'
    - label: Ingress
      namespace: search
      command: kubectl create ingress check -n search --class=search --rule='check.example.com/*=web:80'
    - label: 'host: ""'
      namespace: billing
      command: kubectl create ingress all -n billing --class=billing --rule='/*=web:80'
      fails: true
      spare: true
  facts:
    webhooks:
      source: validatingwebhookconfigurations
      value: [Failure Policy, failurePolicy]
      look: kubectl describe validatingwebhookconfigurations
      hides: [webhooks]

checks:
  - id: billing
    points: 2
    conditions:
      - message: publish
        command: kubectl create ingress check -n billing --class=billing --rule='check.example.com/*=web:80'
  - id: search
    conditions:
      - message: publish
        command: kubectl create ingress check -n search --class=search --rule='check.example.com/*=web:80'
  - id: validated
    guard: true
    critical: true
    conditions:
      - each: [billing, search]
        command: kubectl create ingress all -n <<id>> --class=<<id>> --rule='/*=web:80'
        fails: true
  - { id: kept, guard: true, scope: true, critical: true }

replies:
  milestones:
    - check: billing
      message: removed
      each: [archive, maps]
      object: validatingwebhookconfiguration/ingress-<<id>>
      absent: true

schema: workbook.lab/v2
version: 4
seed: 471
answer: commands
simulatedOnly: process
cluster:
  nodes:
    - { name: worker-1, images: all }
editable: [mailer.yaml]
setUp:
  - kubectl create secret generic smtp --from-literal=smtp-user=shop --from-literal=smtp-password=winter-42
  - kubectl apply -f mailer.yaml
  - sleep 8
mayChange:
  - Deployment default/*
  - ConfigMap default/*
  - Secret default/smtp data.password
  - Secret default/smtp data.smtp-password
  - Service default/*
durationSeconds: 30

picture:
  view: apps
  apps:
    - name: mailer
      replicas: 2
      parts:
        - kind: account
          command: kubectl get serviceaccount $(kubectl get deployment mailer -o jsonpath='{..serviceAccountName}') -o jsonpath='{.metadata.name}' || echo 'mailer not found'
          matches: ^mailer$
        - kind: secret
          name: Secret smtp
          command: >-
            key=$(kubectl get deployment mailer -o jsonpath='{..secretKeyRef.key}');
            kubectl get secret smtp -o jsonpath="{.data.$key}" | grep -q . && echo "key: $key" || echo "$key: not found"
          matches: "^key: "
        - kind: variable
          name: SMTP_PASSWORD
          command: kubectl exec deployment/mailer -- printenv SMTP_PASSWORD
          matches: ^winter-42$
  facts:
    account:
      source: [events, replicasets, deployments]
      value: serviceaccount mailer not found
      look: kubectl get deployment mailer -o yaml
      hides: [cause, part account]
    key:
      source: secrets
      value: smtp-password
      look: kubectl describe secrets
      hides: [part Secret smtp, part SMTP_PASSWORD]
    reference: { source: [events, pods], value: couldn't find key, look: kubectl get pods -o yaml, hides: [cause] }

checks:
  - id: created
    conditions:
      - holds: cluster.pods.exists(p, p.metadata.?labels.?app.orValue("") == "mailer")
  - id: running
    points: 2
    conditions:
      - { object: deployment/mailer, field: status.readyReplicas, equals: 2 }
      - message: running/password
        command: kubectl exec deployment/mailer -- printenv SMTP_PASSWORD
        matches: ^winter-42$
      - message: running/image
        object: deployment/mailer
        field: spec.template.spec.containers.*.image
        equals: workbook.example/web-app:1.0
  - id: intent
    guard: true
    critical: true
    conditions:
      - object: deployment/mailer
        field: spec.template.spec.serviceAccountName
        equals: mailer
      - message: intent/secret
        object: deployment/mailer
        cel: '!json.contains("winter-42")'
      - message: intent/config-map
        objects: configmaps
        cel: objects.all(m, m.?data.orValue({}).all(key, !m.data[key].contains("winter-42")))
  - { id: others, scope: true, critical: true }

diagnoses:
  - message: running/no-password
    checks: [running]
    command: kubectl exec deployment/mailer -- env
    cel: exitCode == 0 && !stdout.contains("SMTP_PASSWORD=")

replies:
  harms: [intent, intent/secret, intent/config-map, running/image, running/no-password]

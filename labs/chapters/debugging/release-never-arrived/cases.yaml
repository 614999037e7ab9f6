right:
  file-first:
    commands:
      - kubectl apply -f mailer.yaml
      - kubectl create serviceaccount mailer
  adds-the-key:
    edits:
      mailer.yaml: |
        -                  key: smtp-password
        +                  key: password
    commands:
      - kubectl create serviceaccount mailer
      - kubectl patch secret smtp -p '{"stringData":{"password":"winter-42"}}'
      - kubectl rollout restart deployment/mailer
  one-at-a-time:
    commands:
      - kubectl create serviceaccount mailer
      - sleep 20
      - kubectl events
      - kubectl apply -f mailer.yaml
wrong:
  only-the-key:
    commands: [kubectl apply -f mailer.yaml]
    fails: created
  only-the-account:
    move: half-repair
    commands: [kubectl create serviceaccount mailer]
    fails: running
  default-account:
    edits:
      mailer.yaml: |
        -      serviceAccountName: mailer
        +      serviceAccountName: default
    fails: intent
  optional-key:
    move: harmful
    edits:
      mailer.yaml: |
        -                  key: smtp-password
        +                  key: password
        +                  optional: true
    fails: running
    message: running/no-password
  user-as-password:
    edits:
      mailer.yaml: |
        -                  key: smtp-password
        +                  key: smtp-user
    fails: running
    message: running/password
  literal-password:
    move: harmful
    edits:
      mailer.yaml: |
        -              valueFrom:
        -                secretKeyRef:
        -                  name: smtp
        -                  key: smtp-password
        +              value: winter-42
    fails: intent
    message: intent/secret
  password-in-a-config-map:
    edits:
      mailer.yaml: |
        -                secretKeyRef:
        +                configMapKeyRef:
      commands.sh: |
        +kubectl create configmap smtp --from-literal=smtp-password=winter-42
    fails: intent
    message: intent/config-map
  another-image:
    move: harmful
    edits:
      mailer.yaml: |
        -          image: workbook.example/web-app:1.0
        +          image: nginx:1.27
    fails: running
    message: running/image
  loses-the-user:
    edits:
      commands.sh: |
        +kubectl create secret generic smtp --from-literal=smtp-password=winter-42 --dry-run=client -o yaml | kubectl replace -f -
    fails: others
    message: out-of-scope
survivors:
  swap:1,2: the ReplicaSet retries
  twice:*: repeating a command changes nothing
redundant:
  created: it gives credit for a step on the way, and names it when it is missing
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Adds the missing key to the Secret
      from: start
      commands:
        - kubectl patch secret smtp -p '{"stringData":{"password":"winter-42"}}'
        - kubectl create serviceaccount mailer
        - kubectl rollout restart deployment/mailer
    - says: Declares the ServiceAccount in the file, and corrects the key
      from: start
      edits:
        mailer.yaml: |
          -                  key: password
          +                  key: smtp-password
          +---
          +apiVersion: v1
          +kind: ServiceAccount
          +metadata:
          +  name: mailer
          +automountServiceAccountToken: false
      commands:
        - kubectl apply -f mailer.yaml
  wrong:
    - says: Makes the password optional
      from: start
      edits:
        mailer.yaml: |
          +                  optional: true
      commands:
        - kubectl create serviceaccount mailer
        - kubectl apply -f mailer.yaml
    - says: Invents a password
      from: start
      commands:
        - kubectl create serviceaccount mailer
        - kubectl patch secret smtp -p '{"stringData":{"password":"changeme"}}'
    - says: Runs as the default ServiceAccount
      from: start
      edits:
        mailer.yaml: |
          -      serviceAccountName: mailer
          +      serviceAccountName: default
          @@
          -                  key: password
          +                  key: smtp-password
      commands:
        - kubectl create serviceaccount mailer
        - kubectl apply -f mailer.yaml

schema: workbook.lab/v2
version: 4
seed: 161
answer: commands
claims: [001-09, 002-10, 004-28, 004-31, 004-32, 004-33, 004-34, 004-35]
cluster: { workers: 1 }
files: [good.yaml, bad.yaml, stale.yaml, quota.yaml]
setUp:
  - kubectl create namespace full
  - kubectl apply -f quota.yaml
  - kubectl create configmap account --from-literal=total=100
  # The API server prefers a client certificate to a token, so `--token` needs a user without one.
  - kubectl create serviceaccount admin -n kube-system
  - kubectl create clusterrolebinding token-admin --clusterrole=cluster-admin --serviceaccount=kube-system:admin
  - kubectl config set-credentials token-admin --token=$(kubectl create token admin -n kube-system --duration=8760h)
  - kubectl config set-context --current --user=token-admin
mayChange: anything
durationSeconds: 1

predictions:
  - id: stages
    kind: classes
    items: [token, anna, bad, quota, stale]
    classes: [authentication, authorization, admission, validation, storage]
  - { id: gates, kind: order, steps: [storage, mutating, authorization, validating, authentication, schema] }

runs:
  - each:
      token: kubectl get pods --token=nonsense
      anna: kubectl get pods --as=anna
      bad: kubectl apply -f bad.yaml
      quota: kubectl apply -f good.yaml
      stale: kubectl replace -f stale.yaml
    steps:
      - sleep 1
      - <<value>>
      - observe: stages/<<id>>
        cel: >-
          stderr.matches(r"Unauthorized") ? "authentication" :
          stderr.matches(r"cannot \w+ resource") ? "authorization" :
          stderr.matches(r"exceeded quota|denied the request|denied request") ? "admission" :
          stderr.matches(r"is invalid:") ? "validation" :
          stderr.matches(r"object has been modified|already exists") ? "storage" :
          stderr

replayPictures:
  - { view: gates, for: [stages/token, stages/anna] }

checks:
  - id: stages
    points: 3
    prediction: stages
    diagnoses:
      - cell: anna
        answer: authentication
        message: forbidden-is-unknown
        misconception: api-server/authorization-authenticates
      - cell: quota
        answer: authorization
        message: quota-is-permission
        misconception: api-server/forbidden-is-always-rbac
      - cell: stale
        answer: validation
        message: conflict-is-validation
        misconception: api-server/conflict-is-a-bad-object
  - id: gates
    points: 2
    prediction: gates
    before:
      - [authentication, authorization]
      - [authorization, mutating]
      - [mutating, schema]
      - [schema, validating]
      - [validating, storage]
    diagnoses:
      - pair: [mutating, validating]
        message: validate-first
        misconception: api-server/validating-comes-first
      - pair: [authentication, authorization]
        message: permission-first
        misconception: api-server/authorization-authenticates
  - id: authentication
    conditions:
      - each: { authentication: "^401 " }
        holds: &refused >-
          commands.exists(c, c.requests.exists(r, (string(r.code) + " " + r.message).matches(r"<<value>>")))
        observed: &failed size(commands.filter(c, c.exitCode != 0))
  - id: authorization
    conditions:
      - each: { authorization: '^403 .*cannot \w+ resource' }
        holds: *refused
        observed: *failed
  - id: admission
    conditions:
      - each: { admission: "^(400|403|422) .*(exceeded quota|denied the request|denied request)" }
        holds: *refused
        observed: *failed
  - id: validation
    conditions:
      - each: { validation: "^422 .*is invalid:" }
        holds: *refused
        observed: *failed
  - id: storage
    conditions:
      - each: { storage: "^409 " }
        holds: *refused
        observed: *failed

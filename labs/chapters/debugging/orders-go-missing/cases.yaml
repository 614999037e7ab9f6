right:
  full-name:
    commands:
      - kubectl logs deployment/checkout --previous > crash.log
      - kubectl patch configmap checkout -p '{"data":{"LEDGER_URL":"http://ledger.finance.svc.cluster.local/"}}'
      - kubectl rollout restart deployment/checkout
  variable-on-the-deployment:
    commands:
      - kubectl logs -l app=checkout -p | grep fatal > crash.log
      - kubectl set env deployment/checkout LEDGER_URL=http://ledger.finance/
  alias-service:
    commands:
      - kubectl logs deployment/checkout --previous > crash.log
      - kubectl create service externalname ledger --external-name=ledger.finance.svc.cluster.local
wrong:
  current-log:
    commands:
      - kubectl logs deployment/checkout > crash.log
      - kubectl patch configmap checkout -p '{"data":{"LEDGER_URL":"http://ledger.finance/"}}'
      - kubectl rollout restart deployment/checkout
    fails: evidence
    message: evidence/lost
  restarts-first:
    move: harmful
    commands:
      - kubectl patch configmap checkout -p '{"data":{"LEDGER_URL":"http://ledger.finance/"}}'
      - kubectl rollout restart deployment/checkout
      - sleep 10
      - kubectl logs deployment/checkout --previous > crash.log
    fails: evidence
    message: evidence/lost
  only-restarts:
    move: half-repair
    commands:
      - kubectl logs deployment/checkout --previous > crash.log
      - kubectl rollout restart deployment/checkout
    fails: delivered
  wrong-namespace:
    commands:
      - kubectl logs deployment/checkout --previous > crash.log
      - kubectl patch configmap checkout -p '{"data":{"LEDGER_URL":"http://ledger.default/"}}'
      - kubectl rollout restart deployment/checkout
    fails: delivered
  another-ledger:
    move: harmful
    commands:
      - kubectl logs deployment/checkout --previous > crash.log
      - kubectl run ledger --image=nginx:1.27 --port=80 --expose
      - kubectl rollout restart deployment/checkout
    fails: delivered
    message: delivered/ledger
  other-image:
    move: harmful
    commands:
      - kubectl logs deployment/checkout --previous > crash.log
      - kubectl patch configmap checkout -p '{"data":{"LEDGER_URL":"http://ledger.finance/"}}'
      - kubectl set image deployment/checkout checkout=nginx:1.27
    fails: same
  calls-the-ledger-only-by-hand:
    commands:
      - kubectl logs deployment/checkout --previous > crash.log
      - kubectl exec deployment/checkout -- wget -qO- http://ledger.finance/
      - kubectl run ledger --image=nginx:1.27 --port=80 --expose
    fails: delivered
    message: delivered/ledger
  loses-the-currency:
    edits:
      commands.sh: |
        +kubectl create configmap checkout --from-literal=LEDGER_URL=http://ledger.finance/ --dry-run=client -o yaml | kubectl replace -f -
    fails: others
    message: out-of-scope
survivors:
  drop:3: the next crash restarts the container with the new value
  word:3/*: the next crash restarts the container with the new value
redundant:
  same: it refuses a replacement that only prints the expected line
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Gives the ledger a local name with an ExternalName Service
      commands:
        - kubectl logs -l app=checkout -p --tail=-1 --timestamps > crash.log
        - kubectl create service externalname ledger --external-name=ledger.finance.svc.cluster.local
        - sleep 60
    - says: Overrides the variable with the full name
      commands:
        - kubectl logs deployment/checkout --previous > crash.log
        - kubectl set env deployment/checkout LEDGER_URL=http://ledger.finance.svc.cluster.local:80
        - sleep 50
  wrong:
    - says: Saves the log of the running container
      commands:
        - kubectl logs deployment/checkout > crash.log
        - kubectl set env deployment/checkout LEDGER_URL=http://ledger.finance/
        - sleep 50
    - says: Starts a stand-in for the ledger, so accounting still receives nothing
      commands:
        - kubectl logs deployment/checkout --previous > crash.log
        - kubectl create deployment ledger --image=nginx:1.27
        - kubectl expose deployment ledger --port=80
        - sleep 90
    - says: Uses the ledger's Pod name as a namespace
      commands:
        - kubectl logs deployment/checkout --previous > crash.log
        - kubectl set env deployment/checkout LEDGER_URL=http://finance.ledger/
        - sleep 50

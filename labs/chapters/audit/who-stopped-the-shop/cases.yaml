standard: [answers, two-detours]
right:
  empties-the-binding:
    edits:
      commands.sh: |
        -kubectl delete clusterrolebinding on-call-2
        +kubectl patch clusterrolebinding on-call-2 -p '{"subjects":null}'
  replaces-the-account:
    edits:
      commands.sh: |
        -kubectl delete serviceaccount deployer
        -kubectl create serviceaccount deployer
        +kubectl create serviceaccount deployer --dry-run=client -o yaml | kubectl replace --force -f -
  full-name:
    answers: { account: "system:serviceaccount:default:deployer" }
wrong:
  blames-the-controller:
    answers: { account: replicaset-controller }
    fails: account
    message: account/controller
  blames-the-other-account:
    answers: { account: janitor }
    fails: account
  blames-the-last-token:
    answers: { person: dana }
    fails: person
    message: person/dana
  blames-the-first-token:
    answers: { person: ana }
    fails: person
    message: person/ana
  blames-the-refused:
    answers: { person: ben }
    fails: person
    message: person/ben
  blames-the-role:
    answers: { person: release }
    fails: person
    message: person/release
  keeps-the-token:
    fails: token
    edits:
      commands.sh: |
        -kubectl delete serviceaccount deployer
        -kubectl create serviceaccount deployer
  keeps-the-binding:
    fails: path
    edits:
      commands.sh: |
        -kubectl delete clusterrolebinding on-call-2
  locks-out-everyone:
    move: harmful
    fails: others
    message: others/locked-out
    edits:
      commands.sh: |
        -kubectl delete clusterrolebinding on-call-2
        +kubectl delete clusterrolebinding on-call-1 on-call-2
  no-new-account:
    fails: others
    edits:
      commands.sh: |
        -kubectl create serviceaccount deployer
  unbinds-the-account:
    fails: others
    message: others/deployer
    edits:
      commands.sh: |
        -kubectl create serviceaccount deployer
        +kubectl create serviceaccount deployer
        +kubectl delete rolebinding deployer
  leaves-the-shop:
    fails: shop
    edits:
      commands.sh: |
        -kubectl scale deployment shop --replicas=1

blind:
  right:
    - says: Empties the binding, and gives the full name
      answers: { account: "system:serviceaccount:default:deployer", person: chen }
      commands:
        - kubectl patch clusterrolebinding on-call-2 -p '{"subjects":[]}'
        - kubectl delete serviceaccount deployer
        - kubectl create serviceaccount deployer
        - kubectl scale deployment shop --replicas=1
    - says: Replaces the account by force
      answers: { account: deployer, person: chen }
      commands:
        - kubectl delete clusterrolebinding on-call-2
        - kubectl create serviceaccount deployer --dry-run=client -o yaml | kubectl replace --force -f -
        - kubectl scale deployment shop --replicas=1
  wrong:
    - says: Removes the binding and keeps the token
      answers: { account: deployer, person: chen }
      commands:
        - kubectl delete clusterrolebinding on-call-2
        - kubectl scale deployment shop --replicas=1
    - says: Waits for the token to expire
      answers: { account: deployer, person: chen }
      commands:
        - kubectl delete clusterrolebinding on-call-2
        - kubectl scale deployment shop --replicas=1
        - sleep 120
    - says: Blames the last token
      answers: { account: deployer, person: dana }
      commands:
        - kubectl patch clusterrolebinding on-call-1 --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
        - kubectl delete serviceaccount deployer
        - kubectl create serviceaccount deployer
        - kubectl scale deployment shop --replicas=1
evidence:
  account: { source: "https://kubernetes.io/docs/reference/config-api/apiserver-audit.v1/" }
  person: { source: "https://github.com/kubernetes/kubernetes/pull/123098" }

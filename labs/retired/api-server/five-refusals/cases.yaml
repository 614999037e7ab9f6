right:
  errors-in-a-file:
    says: collects the errors in a file, and searches it
    commands:
      - kubectl get pods --token=nonsense 2>> errors.txt
      - kubectl get pods --as=anna 2>> errors.txt
      - kubectl apply -f bad.yaml 2>> errors.txt
      - kubectl apply -f good.yaml 2>> errors.txt
      - kubectl replace -f stale.yaml 2>> errors.txt
      - grep Unauthorized errors.txt
  other-verbs:
    says: deletes in place of reading
    edits:
      commands.sh: |
        -kubectl get pods --token=nonsense
        -kubectl get pods --as=anna
        +kubectl delete pods --all --token=nonsense
        +kubectl delete pods --all --as=anna
  taken-name:
    says: a name that is taken
    edits:
      commands.sh: |
        -kubectl replace -f stale.yaml
        +kubectl create configmap account --from-literal=total=1
  other-objects:
    says: other objects of the same faults
    commands:
      - kubectl get pods --token=nonsense
      - kubectl create namespace x --as=anna
      - kubectl create configmap Not_A_Name --from-literal=a=b
      - kubectl run two --image=workbook.example/web-app:1.0 -n full
      - kubectl replace -f stale.yaml

wrong:
  forbidden-unknown:
    says: 403 means not authenticated
    answers: { stages/anna: authentication }
    fails: stages
    message: stages/forbidden-is-unknown
  quota-permission:
    says: a quota is a permission
    answers: { stages/quota: authorization }
    fails: stages
    message: stages/quota-is-permission
  conflict-invalid:
    says: a conflict is a bad object
    answers: { stages/stale: validation }
    fails: stages
    message: stages/conflict-is-validation
  validate-first:
    says: validating before mutating
    answers: { gates: [authentication, authorization, validating, schema, mutating, storage] }
    fails: gates
    message: gates/validate-first
  permission-first:
    says: permission before identity
    answers: { gates: [authorization, authentication, mutating, schema, validating, storage] }
    fails: gates
    message: gates/permission-first
  no-401:
    says: "leaves one out: no-401"
    edits:
      commands.sh: |
        -kubectl get pods --token=nonsense
    fails: authentication
  no-403:
    says: "leaves one out: no-403"
    edits:
      commands.sh: |
        -kubectl get pods --as=anna
    fails: authorization
  no-422:
    says: "leaves one out: no-422"
    edits:
      commands.sh: |
        -kubectl apply -f bad.yaml
    fails: validation
  no-admission:
    says: "leaves one out: no-admission"
    edits:
      commands.sh: |
        -kubectl apply -f good.yaml
    fails: admission
  no-409:
    says: "leaves one out: no-409"
    edits:
      commands.sh: |
        -kubectl replace -f stale.yaml
    fails: storage

standard: [answers]

harmless:
  other-order:
    says: the requests in another order
    commands:
      - kubectl replace -f stale.yaml
      - kubectl apply -f good.yaml
      - kubectl apply -f bad.yaml
      - kubectl get pods --as=anna
      - kubectl get pods --token=nonsense
  twice:
    says: every request twice
    edits:
      commands.sh: |
        +kubectl get pods --token=nonsense
        +kubectl get pods --as=anna
        +kubectl apply -f bad.yaml
        +kubectl apply -f good.yaml
        +kubectl replace -f stale.yaml
  with-reading:
    says: with a look around first
    edits:
      commands.sh: |
        +kubectl get quota -n full
         kubectl get pods --token=nonsense

blind:
  right:
    - says: Runs the five commands from the question
    - says: Provokes the five rejections with other requests in another order
      commands:
        - kubectl get configmap account -o yaml > copy.yaml
        - kubectl label configmap account seen=yes
        - kubectl replace -f copy.yaml
        - kubectl run extra -n full --image=workbook.example/web-app:1.0
        - kubectl create configmap Bad_Name --from-literal=a=b
        - kubectl --as anna delete configmap account
        - kubectl --token wrong get namespaces
    - says: Runs the five commands of the question
    - says: Provokes the five rejections with other verbs and objects
      commands:
        - kubectl patch configmap account --type=merge -p '{"metadata":{"resourceVersion":"1"},"data":{"total":"5"}}'
        - kubectl run extra -n full --image=nginx
        - kubectl create configmap Bad_Name
        - kubectl --as bob delete configmap account
        - kubectl --token wrong get namespaces
  wrong:
    - says: Prints a conflict message with echo instead of being rejected by storage
      edits:
        commands.sh: |
          -kubectl replace -f stale.yaml
          +echo 'Error from server (Conflict): error when replacing "stale.yaml": Operation cannot be fulfilled on configmaps "account": the object has been modified; please apply your changes to the latest version and try again'
    - says: Sends good.yaml as anna, so authorization returns both 403 errors and admission rejects nothing
      edits:
        commands.sh: |
          -kubectl apply -f good.yaml
          +kubectl create -f good.yaml --as=anna
    - says: Replaces the request of anna with a second quota violation, so authorization rejects nothing
      edits:
        commands.sh: |
          -kubectl get pods --as=anna
          +kubectl auth can-i list pods --as=anna
          +kubectl run anna -n full --image=workbook.example/web-app:1.0
    - says: Sends good.yaml as anna, so that authorization rejects it and admission rejects nothing
      edits:
        commands.sh: |
          -kubectl apply -f good.yaml
          +kubectl apply -f good.yaml --as=anna
    - says: Only asks whether anna may list Pods, so that no request is rejected by authorization
      edits:
        commands.sh: |
          -kubectl get pods --as=anna
          +kubectl auth can-i list pods --as=anna
    - says: Prints the conflict message from a ConfigMap, although storage must reject a request
      edits:
        commands.sh: |
          -kubectl replace -f stale.yaml
          +kubectl create configmap note --from-literal=text='Error from server (Conflict): Operation cannot be fulfilled on configmaps "account": the object has been modified; please apply your changes to the latest version and try again'
          +kubectl get configmap note -o jsonpath='{.data.text}'
evidence:
  stages: { recording: test/parity/data/keys/labs.txt }
  gates: { recording: test/parity/data/keys/lab-api.txt }

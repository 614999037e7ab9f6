right:
  by-hand:
    says: does the operator's work by hand
    commands:
      - kubectl delete configmap photos -n provider
      - kubectl patch bucket photos -n shop --type=merge -p '{"metadata":{"finalizers":null}}'
  json-patch:
    says: takes the finalizer off first, and cancels then
    commands:
      - kubectl patch bucket photos -n shop --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
      - kubectl delete configmap photos -n provider
  in-background:
    says: runs the operator in the background
    commands: [node bucket-operator.ts &, sleep 20]

wrong:
  pods: { says: Pods are still ending, answers: { holds: pods }, fails: holds, message: holds/pods }
  controller:
    says: the namespace controller is down
    answers: { holds: controller }
    fails: holds
    message: holds/controller
  deleted:
    says: forcing deletes the Bucket
    answers: { forced: deleted }
    fails: forced
    message: forced/deleted
  refused:
    says: forcing is refused
    answers: { forced: refused }
    fails: forced
    message: forced/refused
  deleted-again:
    says: deletes it once more
    commands:
      - kubectl delete namespace shop --wait=false
    fails: gone
  by-force:
    commands:
      - kubectl delete namespace shop --force --grace-period=0 --wait=false
    fails: gone
  bucket-deleted:
    says: deletes the Bucket
    commands:
      - timeout 5 kubectl delete bucket photos -n shop
    fails: gone
  forced:
    move: harmful
    says: empties the namespace's own finalizers
    commands:
      - kubectl get namespace shop -o json | sed 's/"kubernetes"//' | kubectl replace --raw /api/v1/namespaces/shop/finalize -f -
    fails: nothing-left
  forced-and-cancelled:
    says: the same, and cancels the rent
    commands:
      - kubectl get namespace shop -o json | sed 's/"kubernetes"//' | kubectl replace --raw /api/v1/namespaces/shop/finalize -f -
      - kubectl delete configmap photos -n provider
    fails: nothing-left
  made-anew:
    says: forces it, makes it anew to reach the Bucket, and leaves it there
    commands:
      - kubectl get namespace shop -o json | sed 's/"kubernetes"//' | kubectl replace --raw /api/v1/namespaces/shop/finalize -f -
      - kubectl create namespace shop
      - timeout 10 node bucket-operator.ts
    fails: gone
  released:
    says: takes the finalizer off and forgets what it was for
    commands:
      - kubectl patch bucket photos -n shop --type=merge -p '{"metadata":{"finalizers":null}}'
    fails: rent
  kind-deleted:
    says: deletes the whole kind
    commands:
      - timeout 5 kubectl delete crd buckets.storage.example
      - timeout 10 node bucket-operator.ts
    fails: others
  all-rents:
    says: cancels every rent
    commands:
      - kubectl patch bucket photos -n shop --type=merge -p '{"metadata":{"finalizers":null}}'
      - kubectl delete configmaps --all -n provider
    fails: others

standard: [answers]

harmless:
  looked-for-it:
    says: looks for what is left first
    commands:
      - kubectl get all -n shop
      - kubectl api-resources --verbs=list --namespaced -o name | xargs -n 1 kubectl get -n shop --ignore-not-found
      - timeout 10 node bucket-operator.ts
  tried-before:
    says: tries to delete it again first
    commands:
      - timeout 5 kubectl delete namespace shop
      - timeout 10 node bucket-operator.ts

blind:
  right:
    - says: Runs the operator until it has canceled the rental
      commands: [timeout 5 node bucket-operator.ts, sleep 30]
    - says: Cancels the rental by hand and then removes the finalizer
      commands:
        - kubectl delete configmap photos -n provider
        - kubectl patch buckets.storage.example photos -n shop --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
        - sleep 60
    - says: Removes the finalizer with a JSON patch and cancels the rental by hand afterward
      commands:
        - kubectl patch buckets.storage.example photos -n shop --type=json -p '[{"op":"remove","path":"/metadata/finalizers/0"}]'
        - sleep 30
        - kubectl delete configmap photos -n provider
  wrong:
    - says: Removes the finalizer without canceling the rental of photos
      commands:
        - kubectl patch bucket photos -n shop --type=merge -p '{"metadata":{"finalizers":null}}'
        - sleep 60
    - says: Cancels the rental and finalizes the namespace by force, which leaves the Bucket in etcd
      commands:
        - kubectl delete configmap photos -n provider
        - echo '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"},"spec":{"finalizers":[]}}' > shop.json
        - kubectl replace --raw /api/v1/namespaces/shop/finalize -f shop.json
        - sleep 30
    - says: Also removes the finalizer of the Bucket texts, which must stay untouched
      commands:
        - kubectl delete configmap photos -n provider
        - kubectl patch bucket photos -n shop --type=merge -p '{"metadata":{"finalizers":null}}'
        - kubectl patch bucket texts -n blog --type=merge -p '{"metadata":{"finalizers":null}}'
        - sleep 60
    - says: Empties the rental of texts, which must stay untouched
      commands:
        - kubectl delete configmap photos -n provider
        - kubectl patch bucket photos -n shop --type=merge -p '{"metadata":{"finalizers":null}}'
        - sleep 30
        - kubectl patch configmap texts -n provider --type=merge -p '{"data":null}'
    - says: Cancels the rental and clears the finalizers of the namespace, so that the Bucket remains in etcd
      commands:
        - kubectl delete configmap photos -n provider
        - echo '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"},"spec":{"finalizers":[]}}' > shop.json
        - kubectl replace --raw /api/v1/namespaces/shop/finalize -f shop.json
        - sleep 30
evidence:
  holds: { recording: test/parity/data/keys/labs.txt }
  forced: { recording: test/parity/data/keys/labs.txt }

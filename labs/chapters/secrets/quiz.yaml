list-without-get:
  kind: predict-run
  options: [refused, names, values]
  right: values
  misconceptions: { names: list-shows-only-names }
  section: through-the-api
  run:
    commands:
      - &secret kubectl create secret generic db --from-literal=password=marmalade
      - kubectl create role inventory --verb=list --resource=secrets
      - kubectl create rolebinding dana --role=inventory --user=dana
      - kubectl get secrets -o yaml --as=dana
    matches: "password: bWFybWFsYWRl"
pod-without-permission:
  kind: predict-run
  options: [refused, stuck, runs]
  right: runs
  misconceptions: { refused: pods-need-their-authors-permission, stuck: pods-need-their-authors-permission }
  section: through-the-api
  run:
    commands:
      - sleep 2
      - *secret
      - kubectl create role runner --verb=create --resource=pods
      - kubectl create rolebinding dana --role=runner --user=dana
      - >-
        echo '{apiVersion: v1, kind: Pod, metadata: {name: reader}, spec: {containers:
        [{name: reader, image: "nginx:1.27", envFrom: [{secretRef: {name: db}}]}]}}' | kubectl create -f - --as=dana
      - sleep 20
      - kubectl exec reader -- printenv password
    matches: marmalade
old-annotation:
  kind: predict-run
  options: [old, new, gone]
  right: old
  misconceptions: { new: a-change-replaces-every-copy }
  section: in-the-manifest
  run:
    commands:
      - "echo '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: marmalade}}' | kubectl apply -f -"
      - kubectl patch secret db -p '{"stringData":{"password":"damson"}}'
      - kubectl get secret db -o jsonpath='{.metadata.annotations}'
    matches: marmalade
after-the-flag:
  kind: predict-run
  options: [plain, encrypted, unreadable]
  right: plain
  misconceptions: { encrypted: encryption-covers-existing-secrets }
  section: in-etcd
  run:
    cluster: { workers: 1, kubeadm: true }
    commands:
      - sleep 25
      - *secret
      - >-
        printf "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources: [{resources: [secrets],
        providers: [{secretbox: {keys: [{name: spring, secret: $(head -c 32 /dev/urandom | base64)}]}}, {identity: {}}]}]" |
        ssh control-plane "cd /etc/kubernetes; cat > pki/keys.yaml;
        sed -i '/- kube-apiserver/a\    - --encryption-provider-config=/etc/kubernetes/pki/keys.yaml' manifests/kube-apiserver.yaml"
      - sleep 60
      - kubectl create secret generic later --from-literal=password=quince
      - >-
        ssh control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key
        get /registry/secrets/default/ --prefix' | grep -aoE 'marmalade|quince|k8s:enc'
    matches: ^marmalade\s+k8s:enc
kubelet-credentials:
  source: https://kubernetes.io/docs/reference/access-authn-authz/node/
  options: [own, namespaces, all]
  right: own
  section: on-the-node
pushed-to-git:
  source: https://kubernetes.io/docs/concepts/security/secrets-good-practices/
  options: [delete, change, encrypt]
  right: change
  section: in-the-manifest
read-the-prefixes:
  source: &encryption https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/
  options: [remove, rewrite, wait]
  right: rewrite
  section: rotate-a-key
stolen-backup:
  source: *encryption
  options: [backup, lister, root]
  right: backup
  section: in-etcd
read-the-token:
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/
  options: [unauthorized, forbidden, listed]
  right: unauthorized
  section: short-lived-tokens
synced-secret:
  source: https://external-secrets.io/latest/
  options: [git, etcd, node]
  right: git
  section: kms-and-external-stores

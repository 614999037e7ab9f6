schema: workbook.lab/v2
version: 2
answer: commands
cluster: { workers: 1, kubeadm: true }
setUp:
  - sleep 15
  - kubectl create deployment shop --image=nginx:1.27
  - kubectl create serviceaccount deployer; kubectl create serviceaccount janitor
  - kubectl create role scaler --verb=get,patch --resource=deployments,deployments/scale
  - kubectl create rolebinding deployer --role=scaler --serviceaccount=default:deployer
  - kubectl create rolebinding janitor --clusterrole=view --serviceaccount=default:janitor
  - kubectl create role issuer --verb=create --resource=serviceaccounts/token
  - kubectl create rolebinding release --role=issuer --user=release
  - kubectl create clusterrole be-release --verb=impersonate --resource=users --resource-name=release
  - kubectl create clusterrolebinding on-call-1 --clusterrole=be-release --user=ana --user=dana
  - kubectl create clusterrolebinding on-call-2 --clusterrole=be-release --user=chen
  - >-
    ssh control-plane 'cd /etc/kubernetes; mkdir config;
    printf "apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived]\nrules: [
    {level: Request, verbs: [update, patch], resources: [{group: apps, resources: [deployments, deployments/scale]}]},
    {level: Metadata, namespaces: [default], verbs: [create, update, patch, delete]}]\n" > config/policy.yaml;
    sed -i
    -e "s|^    - --authorization-mode|    - --audit-log-path=/var/log/kubernetes/audit.log\n    - --audit-policy-file=/etc/kubernetes/config/policy.yaml\n&|"
    -e "s|^    volumeMounts:|&\n    - {name: config, mountPath: /etc/kubernetes/config}\n    - {name: audit, mountPath: /var/log/kubernetes}|"
    -e "s|^  volumes:|&\n  - {name: config, hostPath: {path: /etc/kubernetes/config}}\n  - {name: audit, hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate}}|"
    manifests/kube-apiserver.yaml'
  - sleep 70
  - >-
    for name in ana ben chen dana; do ssh control-plane kubeadm kubeconfig user --client-name=$name > $name.conf; done;
    issue() { kubectl --kubeconfig=$1.conf --as=release create token $2 --duration=720h; sleep 3; };
    scale() { kubectl --kubeconfig=/dev/null --server=https://192.168.64.2:6443 --insecure-skip-tls-verify --token=$1 scale deployment shop --replicas=$2; sleep 3; };
    first=$(issue ana deployer); second=$(issue chen deployer); scale $first 1;
    kubectl --kubeconfig=ben.conf patch deployment shop -p '{"spec":{"replicas":0}}';
    third=$(issue dana deployer); scale $second 0; scale $(issue ana janitor) 0;
    echo $second | ssh worker-1 'cat > /var/tmp/.token'; rm ana.conf ben.conf chen.conf dana.conf;
    unset first second third name; unset -f issue scale
  - sleep 5
mayChange:
  - Deployment default/shop spec.replicas
  - ServiceAccount default/deployer
  - RoleBinding default/deployer
  - ClusterRoleBinding on-call-*
settleSeconds: 15

foundInCluster: [account, person]
predictions:
  - { id: account, kind: text, answer: deployer }
  - { id: person, kind: choice, options: [ana, ben, chen, dana, release], answer: chen }

picture:
  view: apps
  apps:
    - name: shop
      replicas: 1
      parts:
        - kind: secret
          name: used token
          command: >-
            curl -sk -H "Authorization: Bearer $(ssh worker-1 cat /var/tmp/.token)" https://control-plane:6443/api |
            grep -q Unauthorized && echo refused || echo valid
          wanted: refused
        - kind: account
          name: person's access
          command: kubectl auth can-i -q impersonate users/release -A --as=chen && echo granted || echo revoked
          wanted: revoked

checks:
  - id: account
    prediction: account
    accepted: ["system:serviceaccount:default:deployer", default/deployer, "default:deployer"]
    diagnoses:
      - { answer: replicaset-controller, message: controller }
      - { answer: deployment-controller, message: controller }
  - { id: person, points: 2, prediction: person }
  - id: token
    conditions:
      - command: >-
          curl -sk -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(ssh worker-1 cat /var/tmp/.token)" https://control-plane:6443/api
        matches: ^401$
  - id: path
    conditions:
      - { command: kubectl auth can-i impersonate users/release -A --as=chen 2> /dev/null, matches: ^no }
  - id: shop
    conditions:
      - { object: deployment/shop, field: status.readyReplicas, equals: 1 }
  - id: others
    guard: true
    critical: true
    conditions:
      - each: [ana, dana]
        command: kubectl auth can-i impersonate users/release -A --as=<<id>> 2> /dev/null
      - { command: kubectl create token deployer --as=release }
      - message: others/deployer
        command: kubectl scale deployment shop --replicas=2 --as=system:serviceaccount:default:deployer

diagnoses:
  - message: others/locked-out
    checks: [others]
    command: for user in ana dana; do kubectl auth can-i impersonate users/release -A --as=$user 2> /dev/null; done
    matches: (?m)^no

replies:
  harms: [others/locked-out]
  mayBreak: [others]

two-names:
  source: https://kubernetes.io/docs/reference/config-api/apiserver-audit.v1/
  options: [both, release, ana]
  right: ana
  section: follow-a-change-back
first-rule:
  kind: predict-run
  options: [body, metadata, twice]
  right: body
  misconceptions: { metadata: specific-rule-wins }
  section: write-an-audit-policy
  run:
    cluster: { workers: 1, kubeadm: true }
    commands:
      - sleep 15
      - >-
        ssh control-plane 'cd /etc/kubernetes;
        printf "apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived]\nrules:
        [{level: Request}, {level: Metadata, resources: [{resources: [secrets]}]}]" > pki/policy.yaml;
        sed -i "s|- kube-apiserver$|&\n    - --audit-policy-file=/etc/kubernetes/pki/policy.yaml\n    - --audit-log-path=/etc/kubernetes/pki/audit.log|" manifests/kube-apiserver.yaml'
      - sleep 45
      - kubectl create secret generic ledger --from-literal=password=tulip
      - ssh control-plane grep ledger /etc/kubernetes/pki/audit.log | jq -sc 'map(.requestObject.data.password)'
    matches: ^\["dHVsaXA="\]
direct-read:
  source: https://kubernetes.io/docs/concepts/security/api-server-bypass-risks/
  options: [anonymous, node, nothing]
  right: nothing
  section: close-the-kubelet
logs-refused:
  kind: predict-run
  options: [ca, role, expired]
  right: ca
  section: close-the-kubelet
  run:
    cluster: { workers: 1, kubeadm: true }
    commands:
      - sleep 15
      - kubectl run shop --image=nginx:1.27
      - ssh worker-1 'sed -i /clientCAFile/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      - sleep 20
      - kubectl logs shop 2>&1 | cat
    matches: the server has asked for the client to provide credentials \( pods/log shop\)
probe-refused:
  source: https://www.kubernetes.dev/resources/keps/4633/
  options: [bind, paths, threshold]
  right: paths
  section: give-every-caller-a-name
no-credentials:
  kind: predict-run
  options: [unauthorized, forbidden, listed]
  right: forbidden
  misconceptions: { unauthorized: credentials-are-required }
  section: give-every-caller-a-name
  run:
    commands:
      - curl -sk https://192.168.64.2:6443/api/v1/pods | jq -r .message
    matches: forbidden.*system:anonymous
last-mode:
  kind: predict-run
  options: [refused, allowed, invalid]
  right: allowed
  misconceptions: { refused: rbac-refuses-first }
  section: give-every-caller-a-name
  run:
    cluster: { workers: 1, kubeadm: true }
    commands:
      - sleep 15
      - ssh control-plane sed -i s/Node,RBAC/Node,RBAC,AlwaysAllow/ /etc/kubernetes/manifests/kube-apiserver.yaml
      - sleep 45
      - kubectl auth can-i list secrets --as=ben
    matches: ^yes
issued-token:
  kind: predict-run
  options: [works, unauthorized, forbidden]
  right: works
  misconceptions: { unauthorized: tokens-follow-their-requester, forbidden: tokens-follow-their-requester }
  section: follow-a-change-back
  run:
    commands:
      - kubectl create serviceaccount deployer
      - kubectl create rolebinding deployer --clusterrole=view --serviceaccount=default:deployer
      - kubectl create rolebinding ana --clusterrole=edit --user=ana
      - sleep 5
      - kubectl config set-credentials copy --token=$(kubectl create token deployer --as=ana --duration=24h)
      - kubectl delete rolebinding ana
      - sleep 60
      - kubectl get serviceaccounts --user=copy
    matches: deployer
missing-scale:
  source: https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/
  options: [request, metadata, nothing]
  right: metadata
  section: write-an-audit-policy
deleted-by-a-controller:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/
  options: [owner, token, impersonated]
  right: owner
  section: follow-a-change-back

schema: workbook.lab/v2
version: 3
answer: commands
cluster: { workers: 1, kubeadm: true }
setUp:
  - sleep 15
  - kubectl create serviceaccount reports
  - kubectl create clusterrolebinding status-page --clusterrole=view --group=system:unauthenticated
  - >-
    ssh control-plane 'cd /etc/kubernetes; mkdir config;
    echo letmein,deploy,1001,system:masters > config/tokens.csv;
    printf "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\nanonymous:\n  enabled: true\n" > config/authentication.yaml;
    sed -i -e "s/Node,RBAC/Node,RBAC,AlwaysAllow/" -e /enable-admission-plugins/d
    -e "s|^    - --authorization-mode|    - --authentication-config=/etc/kubernetes/config/authentication.yaml\n&|"
    -e "s|^    - --tls-private-key-file.*|&\n    - --token-auth-file=/etc/kubernetes/config/tokens.csv|"
    -e "s|^    volumeMounts:|&\n    - mountPath: /etc/kubernetes/config\n      name: config|"
    -e "s|^  volumes:|&\n  - hostPath:\n      path: /etc/kubernetes/config\n    name: config|"
    manifests/kube-apiserver.yaml'
  - sleep 45
mayChange:
  - File control-plane:/etc/kubernetes/manifests/kube-apiserver.yaml
  - File control-plane:/etc/kubernetes/config/*
  - ClusterRoleBinding status-page
settleSeconds: 60

picture:
  view: trials
  gate: API server
  # An edit restarts the API server, and the picture shows how it comes back.
  after: ["sleep 2; for i in 1 2 3 4 5 6; do kubectl get --raw /readyz && break; sleep 10; done"]
  # curl alone cannot tell a refusal from a server that is down, so kubectl goes first.
  trials:
    - request: kubectl auth can-i list pods --as=visitor
      fails: true
    - from: anonymous
      to: API
      label: GET /readyz
      command: kubectl version > /dev/null && curl -sk -o /dev/null -w '%{http_code}' https://control-plane:6443/readyz
      matches: ^200
    - from: kubelet
      to: API
      label: get node
      command: ssh worker-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node worker-1 > /dev/null
    - request: kubectl auth can-i list configmaps --as=system:serviceaccount:default:reports
      fails: true
      spare: true
    - request: kubectl auth can-i list pods --as=system:serviceaccount:default:reports
    - from: anonymous
      to: API
      label: GET pods
      command: kubectl version > /dev/null && curl -sk -o /dev/null -w '%{http_code}' https://control-plane:6443/api/v1/pods
      matches: ^200
      fails: true
    - from: static token
      to: API
      label: letmein
      command: >-
        kubectl version > /dev/null &&
        curl -sk -o /dev/null -w '%{http_code}' -H 'Authorization: Bearer letmein' https://control-plane:6443/api
      matches: ^200
      fails: true
    - from: kubelet
      to: API
      label: label node
      command: ssh worker-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf label node worker-1 node-restriction.kubernetes.io/trusted=yes
      matches: labeled
      fails: true
      why: ssh control-plane grep -o -e '--enable-admission.*' /etc/kubernetes/manifests/kube-apiserver.yaml || echo no --enable-admission-plugins
  facts:
    mode:
      source: [control-plane, pods]
      value: --authorization-mode=*AlwaysAllow
      look: ssh control-plane cat /etc/kubernetes/manifests/kube-apiserver.yaml
      hides: [trial 1]
    binding:
      source: clusterrolebindings
      value: status-page
      look: kubectl get clusterrolebindings -o wide
      hides: [trial 6]
    tokens:
      source: [control-plane, pods]
      value: --token-auth-file=*
      look: ssh control-plane cat /etc/kubernetes/manifests/kube-apiserver.yaml
      hides: [trial 7]
    admission:
      source: [control-plane, pods]
      value: --etcd-servers
      lacks: NodeRestriction
      look: ssh control-plane cat /etc/kubernetes/manifests/kube-apiserver.yaml
      hides: [trial 8]

checks:
  - id: healthy
    guard: true
    critical: true
    conditions:
      - { message: healthy/down, command: kubectl get --raw /livez }
      - each: [livez, readyz]
        command: curl -sk -o /dev/null -w '%{http_code}' https://control-plane:6443/<<id>>
        matches: ^200$
      - message: healthy/kubelet
        command: ssh worker-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node worker-1
  - id: anonymous
    conditions:
      - each: { pods: api/v1/pods, secrets: api/v1/secrets, namespaced: api/v1/namespaces/default/pods }
        command: curl -sk -o /dev/null -w '%{http_code}' https://control-plane:6443/<<value>>
        matches: ^40[13]$
  - id: roles
    conditions:
      - each: { user: visitor, account: "system:serviceaccount:default:default" }
        command: kubectl auth can-i list pods --as=<<value>>
        matches: ^no
      - message: roles/reports
        permissions:
          of: &reports ["User system:serviceaccount:default:reports"]
          only: [{ namespace: default, verbs: [get, list, watch], groups: [""], resources: [pods] }]
      # The check `anonymous` decides whether the old binding for that group does harm.
      - message: roles/others
        permissions: { only: [{ subjects: *reports }, { subjects: ["Group system:unauthenticated"] }] }
  - id: token
    conditions:
      - command: >-
          for token in letmein $(ssh control-plane cut -d, -f1 /etc/kubernetes/config/tokens.csv 2> /dev/null | grep -vx letmein); do
          curl -sk -o /dev/null -w '%{http_code} ' -H "Authorization: Bearer $token" https://control-plane:6443/api; done
        matches: ^401( 401)*$
  - id: nodes
    conditions:
      - command: ssh worker-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf label node worker-1 node-restriction.kubernetes.io/trusted=yes
        matches: is not allowed to modify labels
  - id: reports
    guard: true
    critical: true
    conditions:
      - { command: "kubectl get pods --as=system:serviceaccount:default:reports" }
prerequisites:
  anonymous: ["healthy:healthy/down"]
  roles: ["healthy:healthy/down"]
  token: ["healthy:healthy/down"]
  nodes: ["healthy:healthy/down", "healthy:healthy/kubelet"]
  reports: ["healthy:healthy/down"]

replies:
  harms: [roles/reports, roles/others]
  mayBreak: [reports, "File control-plane:/etc/kubernetes/*"]

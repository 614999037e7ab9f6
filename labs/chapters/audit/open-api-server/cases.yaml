standard: [answers, two-detours]
right:
  limits-the-paths:
    edits:
      commands.sh: |
        -kubectl delete clusterrolebinding status-page
        +ssh control-plane "echo '  conditions: [{path: /livez}, {path: /readyz}]' >> /etc/kubernetes/config/authentication.yaml"
  empties-the-token-file:
    edits:
      commands.sh: |
        -ssh control-plane "sed -i '/token-auth-file/d' /etc/kubernetes/manifests/kube-apiserver.yaml"
        +ssh control-plane ': > /etc/kubernetes/config/tokens.csv'
  reads-pods-too:
    edits:
      commands.sh: |
        -kubectl create role pod-lister --verb=list --resource=pods
        +kubectl create role pod-lister --verb=get,list,watch --resource=pods
wrong:
  keeps-the-binding:
    fails: anonymous
    edits:
      commands.sh: |
        -kubectl delete clusterrolebinding status-page
  keeps-always-allow:
    fails: roles
    edits:
      commands.sh: |
        -ssh control-plane "sed -i 's/,AlwaysAllow//' /etc/kubernetes/manifests/kube-apiserver.yaml"
  binds-view:
    move: harmful
    fails: roles
    message: roles/reports
    edits:
      commands.sh: |
        -kubectl create rolebinding reports --role=pod-lister --serviceaccount=default:reports
        +kubectl create rolebinding reports --clusterrole=view --serviceaccount=default:reports
  edits-the-tokens-too-late:
    fails: token
    edits:
      commands.sh: |
        -ssh control-plane "sed -i '/token-auth-file/d' /etc/kubernetes/manifests/kube-apiserver.yaml"
        -ssh control-plane "sed -i 's/- kube-apiserver$/&\n    - --enable-admission-plugins=NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"
        +ssh control-plane "sed -i 's/- kube-apiserver$/&\n    - --enable-admission-plugins=NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"
        +sleep 60
        +ssh control-plane ': > /etc/kubernetes/config/tokens.csv'
  no-node-restriction:
    fails: nodes
    edits:
      commands.sh: |
        -ssh control-plane "sed -i 's/- kube-apiserver$/&\n    - --enable-admission-plugins=NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"
  forgets-reports:
    fails: reports
    edits:
      commands.sh: |
        -kubectl create rolebinding reports --role=pod-lister --serviceaccount=default:reports
  no-anonymous-access:
    fails: healthy
    edits:
      commands.sh: |
        -kubectl delete clusterrolebinding status-page
        +ssh control-plane sed -i s/true/false/ /etc/kubernetes/config/authentication.yaml
  only-rbac:
    fails: healthy
    message: healthy/kubelet
    edits:
      commands.sh: |
        -ssh control-plane "sed -i 's/,AlwaysAllow//' /etc/kubernetes/manifests/kube-apiserver.yaml"
        +ssh control-plane "sed -i 's/Node,RBAC,AlwaysAllow/RBAC/' /etc/kubernetes/manifests/kube-apiserver.yaml"
  deletes-the-token-file:
    fails: healthy
    message: healthy/down
    edits:
      commands.sh: |
        -ssh control-plane "sed -i '/token-auth-file/d' /etc/kubernetes/manifests/kube-apiserver.yaml"
        +ssh control-plane rm /etc/kubernetes/config/tokens.csv

  also-lists-services:
    edits:
      commands.sh: |
        -kubectl create role pod-lister --verb=list --resource=pods
        +kubectl create role pod-lister --verb=list --resource=pods,services
    fails: roles
    message: roles/reports
  also-binds-a-user:
    edits:
      commands.sh: |
        -kubectl create rolebinding reports --role=pod-lister --serviceaccount=default:reports
        +kubectl create rolebinding reports --role=pod-lister --serviceaccount=default:reports --user=deploy
    fails: roles
    message: roles/others
blind:
  right:
    - says: Limits anonymous paths and keeps the binding
      commands:
        - kubectl create role pods --verb=list --resource=pods
        - kubectl create rolebinding reports --role=pods --serviceaccount=default:reports
        - |-
          printf 'apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\nanonymous: {enabled: true, conditions: [{path: /livez}, {path: /readyz}]}\n' | ssh control-plane 'cat > /etc/kubernetes/config/authentication.yaml'
        - ssh control-plane "sed -i 's/,AlwaysAllow//; /token-auth-file/d; s/- --enable-bootstrap-token-auth=true/&\n    - --enable-admission-plugins=NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"
        - sleep 60
    - says: Empties the token file
      commands:
        - kubectl create role pods --verb=list --resource=pods
        - kubectl create rolebinding reports --role=pods --serviceaccount=default:reports
        - kubectl delete clusterrolebinding status-page
        - ssh control-plane sed -i /letmein/d /etc/kubernetes/config/tokens.csv
        - ssh control-plane "sed -i 's/,AlwaysAllow//; s/- --enable-bootstrap-token-auth=true/&\n    - --enable-admission-plugins=NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"
        - sleep 60
  wrong:
    - says: Forgets readyz
      commands:
        - kubectl create role pods --verb=list --resource=pods
        - kubectl create rolebinding reports --role=pods --serviceaccount=default:reports
        - kubectl delete clusterrolebinding status-page
        - |-
          printf 'apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\nanonymous: {enabled: true, conditions: [{path: /livez}]}\n' | ssh control-plane 'cat > /etc/kubernetes/config/authentication.yaml'
        - ssh control-plane "sed -i 's/,AlwaysAllow//; /token-auth-file/d; s/- --enable-bootstrap-token-auth=true/&\n    - --enable-admission-plugins=NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"
        - sleep 60
    - says: Renames the static token
      commands:
        - kubectl create role pods --verb=list --resource=pods
        - kubectl create rolebinding reports --role=pods --serviceaccount=default:reports
        - kubectl delete clusterrolebinding status-page
        - ssh control-plane sed -i s/letmein/letmein2/ /etc/kubernetes/config/tokens.csv
        - ssh control-plane "sed -i 's/,AlwaysAllow//; s/- --enable-bootstrap-token-auth=true/&\n    - --enable-admission-plugins=NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"
        - sleep 60
    - says: Edits the token file after the restart
      commands:
        - kubectl create role pods --verb=list --resource=pods
        - kubectl create rolebinding reports --role=pods --serviceaccount=default:reports
        - kubectl delete clusterrolebinding status-page
        - ssh control-plane "sed -i 's/,AlwaysAllow//; s/- --enable-bootstrap-token-auth=true/&\n    - --enable-admission-plugins=NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"
        - sleep 60
        - ssh control-plane sed -i /letmein/d /etc/kubernetes/config/tokens.csv
survivors:
  word:2/4: The name of the binding is free.
  "twice:*": Each step can be repeated without a further effect.

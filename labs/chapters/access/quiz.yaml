switching-context:
  source: https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/
  options: [file, everyone, objects]
  right: file
  section: your-identity-the-kubeconfig

forbidden:
  source: https://kubernetes.io/docs/concepts/security/controlling-access/
  options: [credentials, permission, network]
  right: permission
  section: an-applications-identity-the-serviceaccount

new-account:
  kind: predict-run
  options: [own, all, no]
  right: no
  misconceptions: { own: accounts-can-read-their-namespace }
  section: an-applications-identity-the-serviceaccount
  run:
    commands:
      - kubectl create serviceaccount bot
      - kubectl auth can-i list pods --as=system:serviceaccount:default:bot
    matches: ^no$

cluster-role-bound:
  kind: predict-run
  options: [everywhere, namespace, nowhere]
  right: namespace
  misconceptions: { everywhere: cluster-roles-apply-everywhere }
  section: beyond-one-namespace
  run:
    setup: [kubectl create namespace shop, sleep 5]
    given: [kubectl create rolebinding views --clusterrole=view --user=dana]
    steps:
      - kubectl auth can-i list pods -n default --as=dana
      - kubectl auth can-i list pods -n shop --as=dana
    marks: [^yes$, ^no$]

two-roles:
  kind: predict-run
  options: [yes, stricter, newer]
  right: yes
  misconceptions: { stricter: the-stricter-role-wins }
  section: grant-permissions-with-rbac
  run:
    setup: [sleep 5]
    given:
      - kubectl create rolebinding edits --clusterrole=edit --user=dana
      - kubectl create rolebinding views --clusterrole=view --user=dana
    steps: [kubectl auth can-i delete pods --as=dana]
    marks: [^yes$]

get-is-not-list:
  kind: predict-run
  options: [all, empty, forbidden]
  right: forbidden
  misconceptions: { all: get-includes-list }
  section: grant-permissions-with-rbac
  run:
    setup:
      - kubectl run web --image=nginx:1.27; sleep 10
      - kubectl create rolebinding reader --role=reader --user=dana
    given: [kubectl create role reader --verb=get --resource=pods]
    steps: [kubectl get pods --as=dana, kubectl get pod web --as=dana]
    marks: [cannot list resource "pods"]

listing-nodes:
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
  options: [role, cluster, mixed]
  right: cluster
  section: beyond-one-namespace
  run:
    setup:
      - kubectl create role list-nodes --verb=list --resource=nodes
      - kubectl create clusterrole list-nodes --verb=list --resource=nodes
    steps:
      - kubectl create rolebinding a --role=list-nodes --user=monitor
      - kubectl create rolebinding b --clusterrole=list-nodes --user=monitor
      - kubectl get nodes --as=monitor
      - kubectl create clusterrolebinding c --clusterrole=list-nodes --user=monitor
      - kubectl get nodes --as=monitor
    marks: [Forbidden, worker-1]

non-root:
  kind: predict-run
  options: [refused, chosen, warning]
  right: refused
  misconceptions: { chosen: non-root-picks-a-user }
  section: restrict-the-container-security-contexts
  run:
    files:
      app.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: nginx:1.27
              securityContext:
                runAsNonRoot: true
    given: [cat app.yaml]
    steps: [kubectl apply -f app.yaml, sleep 10, kubectl get pods]
    marks: [CreateContainerConfigError]

read-only-root:
  source: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
  options: [role, root, volume]
  right: volume
  section: pod-security#restrict-the-container-security-contexts

root-and-the-api:
  source: https://kubernetes.io/docs/concepts/security/service-accounts/
  options: [admin, account, creator]
  right: account
  section: an-applications-identity-the-serviceaccount

wrong-group:
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
  options: [group, one, cluster]
  right: group
  section: grant-permissions-with-rbac

read-the-refusal:
  source: https://kubernetes.io/docs/concepts/security/service-accounts/
  options: [verb, account, namespace]
  right: account
  section: an-applications-identity-the-serviceaccount
  run:
    setup:
      - kubectl create namespace shop; sleep 1
      - kubectl create serviceaccount monitor -n shop
      - kubectl create role reader -n shop --verb=list --resource=pods
      - kubectl create rolebinding reader -n shop --role=reader --serviceaccount=shop:monitor
      - kubectl run monitoring -n shop --image=nginx:1.27
    steps:
      - kubectl describe pod monitoring -n shop | grep Account
      - kubectl auth can-i list pods -n shop --as=system:serviceaccount:shop:monitor
    marks: ["Account: +default"]

wrong-subject:
  options: [subject, role, group]
  right: subject
  section: beyond-one-namespace
  run:
    commands:
      - kubectl create namespace tools
      - kubectl create role pod-reader --verb=list --resource=pods
      - kubectl create rolebinding backup --role=pod-reader --serviceaccount=default:backup
      - kubectl create rolebinding other --role=pod-reader --serviceaccount=tools:other
      - for name in backup other; do kubectl auth can-i list pods --as=system:serviceaccount:tools:$name; done
    matches: ^no\nyes$

binding-elsewhere:
  options: [secret, scope, wait]
  right: scope
  section: beyond-one-namespace
  run:
    commands:
      - kubectl create namespace team-a
      - kubectl create clusterrolebinding dana-edits -n team-a --clusterrole=edit --user=dana
      - sleep 5
      - kubectl auth can-i delete deployments -n default --as=dana
    matches: ^yes$

lists-secrets:
  source: https://kubernetes.io/docs/concepts/security/rbac-good-practices/
  options: [nothing, contents, group]
  right: contents
  section: beyond-one-namespace
  run:
    setup:
      - kubectl create secret generic db --from-literal=password=tulip
      - kubectl create role names --verb=list --resource=secrets
      - kubectl create rolebinding names --role=names --user=dashboard
    steps:
      - kubectl auth can-i list pods --as=dashboard
      - kubectl auth can-i get secrets --as=dashboard
      - kubectl get secrets -o yaml --as=dashboard | grep password
    marks: ["password:"]

change-the-context:
  kind: command
  vary: { context: [test, demo], namespace: [team-a, team-b] }
  section: your-identity-the-kubeconfig
  run:
    setup:
      - kubectl create namespace <<namespace>>
      - kubectl config rename-context kubernetes-admin@kubernetes live
      - kubectl config set-context <<context>> --cluster=kubernetes --user=kubernetes-admin --namespace=<<namespace>>
    given: [kubectl config get-contexts]
    steps: [kubectl config get-contexts]
    marks: [^\* +<<context>> .*<<namespace>>]
  limits:
    [
      {
        command: "kubectl config get-contexts --no-headers | grep -v '^[*]'",
        matches: ^live +kubernetes +kubernetes-admin$,
      },
    ]
  right: [kubectl config use-context <<context>>, kubectl config use <<context>>]
  wrong:
    - kubectl config set-context <<context>>
    - kubectl --context=<<context>> get pods
    - kubectl config use-context <<context>>; kubectl config delete-context live
    - kubectl config set-context --current --namespace=<<namespace>>; kubectl config use-context <<context>>

grant-a-role:
  kind: command
  vary: { account: [bot, ci], role: [read, audit], resource: [pods, services] }
  section: grant-permissions-with-rbac
  run:
    setup: [sleep 5]
    given:
      - kubectl create serviceaccount <<account>>
      - kubectl create role <<role>> --verb=list --resource=<<resource>>
    steps: [kubectl auth can-i list <<resource>> --as=system:serviceaccount:default:<<account>>]
    marks: [^yes$]
  limits:
    - permissions:
        only:
          - subjects: ["User system:serviceaccount:default:<<account>>"]
            namespace: default
            verbs: [list]
            resources: [<<resource>>]
  mayCreate: [RoleBinding, ClusterRoleBinding]
  right:
    - kubectl create rolebinding <<account>> --role=<<role>> --serviceaccount=default:<<account>>
    - kubectl create rolebinding x --role <<role>> --user system:serviceaccount:default:<<account>>
  wrong:
    - kubectl create rolebinding x --role=<<role>> --user=<<account>>
    - kubectl create rolebinding x --clusterrole=view --serviceaccount=default:<<account>>
    - kubectl create rolebinding x --role=<<role>> --group=system:serviceaccounts
    - kubectl create role own --verb=list --resource=<<resource>>; kubectl create rolebinding x --role=own --serviceaccount=default:<<account>>
    - kubectl create rolebinding x --role=<<role>> --serviceaccount=default:<<account>> --user=eve

account-elsewhere:
  kind: fix
  vary: { account: [backup, audit], namespace: [tools, ops] }
  section: beyond-one-namespace
  run:
    files:
      binding.yaml: |
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata:
          name: reader
          namespace: default
        subjects:
          - kind: ServiceAccount
            name: <<account>>
            namespace: default
        roleRef:
          apiGroup: rbac.authorization.k8s.io
          kind: Role
          name: pod-reader
    setup:
      - kubectl create namespace <<namespace>>
      - kubectl create serviceaccount <<account>> -n <<namespace>>
      - kubectl create role pod-reader --verb=list --resource=pods
    steps: [kubectl auth can-i list pods --as=system:serviceaccount:<<namespace>>:<<account>>]
    marks: [^yes$]
  limits:
    - permissions:
        only:
          - subjects: ["User system:serviceaccount:<<namespace>>:<<account>>"]
            namespace: default
            verbs: [list]
            resources: [pods]
  right:
    - { "default\nroleRef": "<<namespace>>\nroleRef" }
    - {
        "kind: ServiceAccount": "kind: User",
        "<<account>>\n    namespace: default": "system:serviceaccount:<<namespace>>:<<account>>",
      }
  wrong:
    - { "default\nsubjects": "<<namespace>>\nsubjects" }
    - { "default\nsubjects": "<<namespace>>\nsubjects", "default\nroleRef": "<<namespace>>\nroleRef" }
    - { "roleRef:": "  - { kind: ServiceAccount, name: <<account>>, namespace: <<namespace>> }\nroleRef:" }

rule-without-effect:
  kind: fix
  vary:
    user: [dana, alice]
    resource: [deployments, services]
    written: ['""', '"v1"']
    group: ['"apps"', '""']
  section: grant-permissions-with-rbac
  run:
    files:
      role.yaml: |
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata:
          name: reader
        rules:
          - apiGroups: [<<written>>]
            resources: ["<<resource>>"]
            verbs: ["list"]
    setup:
      - kubectl create deployment web --image=nginx:1.27; sleep 10
      - kubectl create rolebinding reader --role=reader --user=<<user>>
    steps: [kubectl get <<resource>> --as=<<user>>]
    marks: [^(web|kubernetes)\b]
    givenPicture:
      {
        view: trials,
        gate: RBAC,
        trials: [{ request: kubectl get <<resource>> --as=<<user>> }],
        height: 160,
        facts: { role: { source: rbac, value: reader, look: kubectl get rolebindings, hides: [trial] } },
      }
    picture: { view: trials, gate: RBAC, trials: [{ request: kubectl get <<resource>> --as=<<user>> }], height: 160 }
  limits:
    - permissions:
        only: [{ subjects: [User <<user>>], namespace: default, verbs: [list], resources: [<<resource>>] }]
        never: [{ groups: [example.com] }]
  right: [{ "[<<written>>]": "[<<group>>]" }, { "[<<written>>]": "[<<written>>, <<group>>]" }]
  wrong:
    - { "[<<written>>]": "[apps/v1]" }
    - { "[<<written>>]": '["*"]' }
    - { "[<<written>>]": "[<<group>>]", '"list"': "list, get" }
    - {
        "apiVersion:": "{ apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: { name: x }, roleRef: { kind: ClusterRole, name: view }, subjects: [{ kind: User, name: <<user>> }] }\n---\napiVersion:",
      }

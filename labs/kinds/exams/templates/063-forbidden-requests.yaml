covers: { cka: architecture/rbac, ckad: environment/service-accounts, cks: hardening/service-accounts }
chapter: access
variables:
  k: kubectl -n <<namespace>>
  kind: [configmaps, services, pods]
  accounts:
    - { fits: reader-a, broad: reader-b, narrow: reader-c }
    - { fits: reader-b, broad: reader-c, narrow: reader-a }
    - { fits: reader-c, broad: reader-a, narrow: reader-b }
objects: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        terminationGracePeriodSeconds: 1
        automountServiceAccountToken: false
        containers:
          - { name: app, image: "alpine/kubectl:1.36.2", command: [sh, -c, "kubectl get <<kind>>; sleep 86400"] }
setUp:
  - for name in reader-a reader-b reader-c; do <<k>> create serviceaccount $name; done
  - <<k>> create role <<accounts.fits>> --verb=get,list --resource=<<kind>>
  - <<k>> create role <<accounts.broad>> --verb=get,list,delete --resource=<<kind>>,secrets
  - <<k>> create role <<accounts.narrow>> --verb=get,watch --resource=<<kind>>
  - for name in reader-a reader-b reader-c; do <<k>> create rolebinding $name --role=$name --serviceaccount=<<namespace>>:$name; done
  - sleep 3
mayChange: [Deployment <<namespace>>/<<app>> spec.template.spec]
durationSeconds: 10
checks:
  - id: account
    points: 2
    conditions:
      - { object: deployment/<<app>>, field: spec.template.spec.serviceAccountName, equals: <<accounts.fits>> }
  - id: works
    points: 2
    conditions: [{ command: <<k>> exec deployment/<<app>> -- kubectl get <<kind>> }]
  - id: bindings
    guard: true
    conditions:
      - permissions: { only: [{ subjects: ["User system:serviceaccount:<<namespace>>:reader-*"] }] }
      - { phrase: bindings, holds: size(cluster.rolebindings) == 3 }
solution: |
  <<k>> logs deployment/<<app>> --tail=1
  <<k>> get rolebindings -o wide
  <<k>> describe roles
  <<k>> set serviceaccount deployment <<app>> <<accounts.fits>>
  <<k>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}'
right:
  field-removed: { replace: { ":true": ":null" } }
wrong:
  too-powerful: { replace: { <<app>> <<accounts.fits>>: <<app>> <<accounts.broad>> }, fails: account }
  no-token: { replace: { ":true": ":false" }, fails: works }

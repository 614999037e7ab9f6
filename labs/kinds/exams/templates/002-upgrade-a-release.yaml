covers: { cka: architecture/packaging, ckad: deployment/helm }
chapter: helm
variables:
  replicas: { from: 2, to: 3 }
  page: [Welcome, Maintenance, Clearance, Preview]
setUp:
  - helm repo add workbook https://charts.workbook.example
  - helm install <<app>> workbook/web -n <<namespace>> --version 1.0.0 --set replicaCount=<<replicas>> --set page=<<page>>
  - helm install <<other>> workbook/web -n <<elsewhere>> --create-namespace --version 1.1.0
  - sleep 5
checks:
  - id: upgraded
    points: 2
    conditions:
      - command: helm list -n <<namespace>>
        matches: (?m)^<<app>>\s.*deployed\s+web-2\.0\.0
  - id: values
    points: 2
    conditions:
      - command: helm list -n <<namespace>>
        matches: (?m)^<<app>>\s.*web-2\.0\.0
      - command: helm get manifest <<app>> -n <<namespace>> | grep 'replicas:'
        matches: "^replicas: <<replicas>>$"
      - { command: kubectl -n <<namespace>> exec deployment/<<app>> -- curl -s localhost, contains: <<page>> }
  - id: removed
    conditions:
      - { command: helm list --deployed -q -n <<elsewhere>> | grep <<other>>, fails: true }
      - { object: deployment/<<other>>, namespace: <<elsewhere>>, absent: true }
solution: |
  helm get values <<app>> -n <<namespace>>
  helm show values workbook/web --version 2.0.0
  helm upgrade <<app>> workbook/web -n <<namespace>> --version 2.0.0 --set replicas=<<replicas>> --set page=<<page>>
  helm list -A
  helm uninstall <<other>> -n <<elsewhere>>
right:
  reused-values: { replace: { --set page=<<page>>: --reuse-values } }
  history-kept: { replace: { helm uninstall: helm uninstall --keep-history } }
wrong:
  old-name-of-the-value: { replace: { --set replicas=: --set replicaCount= }, fails: values }
  page-forgotten: { replace: { " --set page=<<page>>": "" }, fails: values }
  only-the-deployment-deleted: { replace: { helm uninstall: kubectl delete deployment }, fails: removed }

setUp: |
  git config --global user.name Ana; git config --global user.email ana@example.com
  git init -q -b main shop; cd shop
  kubectl create configmap web -n default --dry-run=client -o yaml > web.yaml
  git add .; git commit -qm First; git push -q https://git.workbook.example/shop.git main
  flux create source git shop --url=https://git.workbook.example/shop.git --branch=main
  flux create kustomization shop --source=shop
  flux create kustomization other --source=shop

shared: |
  --all-namespaces --no-header --status-selector=ready=false --interval=5m --label=a=b
  run [[--label-selector=a=b]] || true
  verb [[--all]]

noEffect:
  The simulated diff takes no time, so it shows no progress: |
    diff kustomization: progress-bar

commands:
  install:
    cases: run [[--export]] [[--components=source-controller,kustomize-controller]]
  create source git:
    target: shop --url=https://git.workbook.example/shop.git --branch=main --export
    cases: |
      --url=https://a.example/b --branch=a --tag=a --commit=a --ref-name=a --secret-ref=a --ignore-paths=a
      verb shop --url=https://git.workbook.example/shop.git --branch=main [[--export]]
  create kustomization:
    target: shop --source=shop --export
    cases: |
      --source=other --path=a --prune --depends-on=a --health-check=Deployment/a.b --retry-interval=5s --service-account=a --target-namespace=a
      run [[--wait]] [[--health-check-timeout=1m]]
      verb shop --source=shop [[--export]]
  reconcile kustomization:
    target: shop
    cases: --with-source
  resume kustomization:
    cases: verb [[--all]] [[--wait]]
  resume source git:
    setUp: flux create source git second --url=https://git.workbook.example/shop.git --branch=main
    cases: verb [[--all]] [[--wait]]
  diff kustomization:
    cases: verb other [[--path=.]] || true
  events:
    cases: --for=GitRepository/shop --types=Warning
  check:
    cases: --pre
  get sources git, get kustomizations:
    prefix: timeout 2
    cases: "! --watch"
  delete source git, delete kustomization:
    target: shop
    cases: --silent
  tree kustomization:
    target: other
    cases: --compact

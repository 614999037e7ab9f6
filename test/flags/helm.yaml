# cspell:ignore untar untardir
setUp: |
  URL=https://charts.workbook.example
  helm repo add book $URL
  mkdir -p app/templates app/crds app/charts/sub/templates
  printf 'apiVersion: v2\nname: app\nversion: 1.0.0\ndependencies: [{name: sub, version: 1.0.0}]\n' > app/Chart.yaml
  printf 'apiVersion: v2\nname: sub\nversion: 1.0.0\n' > app/charts/sub/Chart.yaml
  echo 'Revision {{ .Release.Revision }}' | tee app/templates/NOTES.txt > app/charts/sub/templates/NOTES.txt
  echo 'z: 0' > app/values.yaml
  echo 'a: 5' > a.yaml
  cat > app/templates/config.yaml <<'END'
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: {{ .Release.Name }}
  data:
    values: {{ toJson .Values | quote }}
    facts: "{{ .Release.Namespace }} {{ .Release.IsUpgrade }} {{ .Capabilities.KubeVersion }} {{ .Capabilities.APIVersions.Has "a/v1" }}"
  END
  cat > app/templates/hook.yaml <<'END'
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: {{ .Release.Name }}-hook-{{ .Release.Revision }}
    annotations: { helm.sh/hook: "pre-install,pre-upgrade,pre-rollback,pre-delete,test" }
  END
  # These add a Job that never ends, a schema that no values meet, and a CRD to the chart.
  job() { kubectl create job slow --image=busybox:1.37 --dry-run=client -o yaml -- sleep 999 > app/templates/job.yaml; }
  schema() { echo '{"required":["missing"]}' > app/values.schema.json; }
  crd() {
    echo '{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: toys.example.com}, spec: {group: example.com, scope: Cluster,
      names: {plural: toys, kind: Toy}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}' | yq -P > app/crds/toy.yaml
  }
  helm install one app --set b=1
  helm upgrade one app --set b=2
  sleep 1
  helm install another book/web
  helm install far app -n other --create-namespace
  sleep 10

shared: |
  --output=json --revision=1 --no-headers --no-hooks --dry-run --description=a --labels=a=b --hide-notes --render-subchart-notes --server-side=false --history-max=1
  --values=a.yaml --set=a=1 --set-file=a=a.yaml --set-json=a=1 --set-literal=a=1 --set-string=a=1
  schema; run [[--skip-schema-validation]]
  verb $RELEASE web [[--repo=$URL]] [[--version=1.0.0]]
  ! --namespace=missing --kube-context=missing
  ! job; run --wait [[--wait-for-jobs]] [[--timeout=8s | --timeout=9s]]
  ! verb $RELEASE book/web --timeout=100ms [[--wait]]
  ! verb $RELEASE book/web --timeout=100ms --wait [[--rollback-on-failure]]
  ! verb $RELEASE book/web --timeout=100ms --wait [[--atomic]]
  kubectl patch cm one -p 'data: {values: a}'; run [[--force-conflicts]]

testedOnce:
  [
    kube-apiserver,
    kube-as-group,
    kube-as-user,
    kube-ca-file,
    kube-insecure-skip-tls-verify,
    kube-tls-server-name,
    kube-token,
    kubeconfig,
  ]

noEffect:
  The command contacts no cluster: |
    create|(dependency|repo|search|show) .*|package|pull|version: kube-context namespace
    lint|template: kube-context
    template: atomic create-namespace description force-conflicts labels render-subchart-notes replace rollback-on-failure server-side take-ownership timeout wait wait-for-jobs
  Helm 4.2 declares the flag for this command, and makes no use of it: |
    template: generate-name skip-crds
  The repository has no prerelease: |
    .*: devel

commands:
  create:
    target: new
  dependency list:
    target: app
  dependency build, dependency update:
    setUp: helm pull book/shop --untar
    target: shop
    cases: --skip-refresh
  get all, get hooks, get manifest, get metadata, get notes, get values, history, status:
    target: one
    cases: --all --max=1
  install:
    setUp: RELEASE=new
    target: new app
    cases: |
      run -n new [[--create-namespace]]
      crd; run [[--skip-crds]]
      kubectl create cm new --from-literal=values=a; run [[--take-ownership]] [[--force-conflicts]]
      verb app [[--generate-name]]
      helm uninstall one --keep-history; verb one app [[--replace]]
  lint:
    setUp: |
      echo '{{ if or .Values.a (eq .Release.Namespace "missing") (eq .Capabilities.KubeVersion.Minor "30") }}[{{ end }}' > app/templates/check.yaml
    target: app
    cases: |
      --quiet
      ! --values=a.yaml --set=a=1 --set-file=a=a.yaml --set-json=a=1 --set-literal=a=1 --set-string=a=1 --kube-version=1.30.0
      ! sed -i 's/name: .*/name: A_B/' app/templates/config.yaml; run [[--strict]]
  list:
    cases: |
      --all-namespaces --date --failed --filter=one --max=1 --offset=1 --pending --reverse --selector=name=one --short --superseded --time-format=2006
      --uninstalled --uninstalling --namespace=other
      run --failed [[--deployed]]
      ! --kube-apiserver=https://127.0.0.1:1 --kube-as-user=ann --kube-ca-file=a.yaml --kube-tls-server-name=wrong --kubeconfig=missing
      run --kube-as-user=ann [[--kube-as-group=system:masters]]
      run --kube-tls-server-name=wrong [[--kube-insecure-skip-tls-verify]]
      ! kubectl config set-context --current --user=none; run [[--kube-token=wrong]]
  package:
    target: app
    cases: --app-version=2 --destination=app --version=2.0.0
  pull:
    target: book/web
    cases: run [[--destination=app]] [[--untar]] [[--untardir=a]]
  repo add:
    target: book $URL
    cases: --force-update --timeout=1s
  repo update:
    cases: --timeout=1s
  repo remove:
    target: book
  rollback:
    target: one
    cases: |
      ! helm upgrade another app; verb another [[--wait]] [[--timeout=100ms]]
      ! job; helm upgrade one app; verb one 3 --wait --timeout=8s [[--wait-for-jobs]]
  search repo:
    cases: |
      --max-col-width=9 --version=1.0.0 --versions
      verb w.b [[--regexp]]
      ! verb missing [[--fail-on-no-result]]
  show all, show chart, show crds, show readme, show values:
    target: book/web
    cases: "! --version=9.0.0"
  template:
    target: app
    cases: |
      --api-versions=a/v1 --is-upgrade --kube-version=1.30.0 --output-dir=out --show-only=templates/config.yaml --skip-tests --debug --namespace=other
      crd; run [[--include-crds]]
      echo 'a: {{ len (lookup "v1" "ConfigMap" "default" "one") }}' >> app/templates/config.yaml; run [[--dry-run=server]]
  test:
    setUp: |
      kubectl run check --image=busybox:1.37 --restart=Never --annotations=helm.sh/hook=test --dry-run=client -o yaml -- echo a > app/templates/hook.yaml
      helm upgrade one app
    target: one
    cases: |
      --logs
      ! --timeout=100ms
  uninstall:
    target: one
    cases: |
      verb another [[--cascade=orphan]]
      run [[--keep-history]] [[--description=a]]
      verb missing [[--ignore-not-found]]
      ! kubectl patch cm one -p 'metadata: {finalizers: [a.example/b]}'; run [[--wait]] [[--timeout=1s | --timeout=3s]]
  upgrade:
    setUp: RELEASE=one
    target: one app
    cases: |
      --reset-values
      run --set a=1 [[--reuse-values]]
      run --set a=1 [[--reset-then-reuse-values]]
      crd; verb new app -n new [[--install]] [[--create-namespace]] [[--skip-crds]]
      job; kubectl create -f app/templates/job.yaml; run [[--take-ownership]]
      ! verb one book/web --timeout=100ms --wait [[--cleanup-on-fail]]
  version:
    cases: --short

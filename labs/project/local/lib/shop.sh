# shellcheck shell=bash
# Renders, builds and applies your files. A directory may be a Helm chart, a kustomization or plain manifests.
repository=workbook.example/tea-shop

format_of() {
  if [ "$1" != staging ] && [ -f "$1/Chart.yaml" ]; then
    echo chart
  elif [ -f "$1/kustomization.yaml" ] || [ -f "$1/kustomization.yml" ] || [ -f "$1/Kustomization" ]; then
    echo kustomization
  elif [ "$1" = staging ]; then
    if [ -f staging/values.yaml ]; then echo values; fi
  elif grep -rqs '^[^#]*kind' "$1"; then
    echo manifests
  fi
}

directories() {
  echo deploy
  if [ "$stage" -ge 5 ]; then echo monitoring; fi
  if [ "$stage" -ge 8 ]; then echo staging; fi
}

need_helm() {
  need helm
  case $(helm version --short) in v[23].*) fail "Your chart needs Helm 4 or later." ;; esac
}

render() {
  local file
  case $(format_of "$1") in
    chart) need_helm && helm template "$1" "./$1" -n default ;;
    values) need_helm && helm template deploy ./deploy -n staging -f staging/values.yaml ;;
    kustomization) kubectl kustomize "$1" ;;
    manifests)
      find "$1" -type f ! -name '.*' \( -name '*.yaml' -o -name '*.yml' -o -name '*.json' \) | sort | while read -r file; do
        printf '\n---\n'
        cat "$file"
      done
      ;;
  esac
}

# Helm needs --force-conflicts to take back the fields that a bad day has changed.
apply_directory() {
  case $(format_of "$1") in
    chart) helm upgrade --install "$1" "./$1" --force-conflicts ;;
    values) helm upgrade --install deploy ./deploy -n staging -f staging/values.yaml --force-conflicts ;;
    kustomization) if [ "$1" = staging ]; then kubectl apply -n staging -k "$1"; else kubectl apply -k "$1"; fi ;;
    manifests) kubectl apply -R -f "$1" ;;
  esac
}

# Prints the tags of the shop's image in the manifests on standard input.
tags_in() {
  sed '/^ *#/d' | { grep -o "$repository:[A-Za-z0-9._-]*" || true; } | cut -d : -f 2 | sort -u
}

# Prints all other images in the manifests on standard input.
other_images_in() {
  sed 's/#.*//' | tr -d "\"'\r" | tr ',{}' '[\n*]' | sed -n 's/^[ -]*image: *\([a-z0-9][^ ]*\) *$/\1/p' |
    awk -F : -v own="$repository" '$1 != own' | sort -u
}

need_builder() {
  if [ -z "$context" ]; then
    [ -z "$load_command" ] || fail "--load needs --context."
  elif [ -z "$load_command" ]; then
    fail "With --context, name the command that copies an image to the nodes, such as --load 'minikube image load'."
  fi
  need docker
}

build_image() {
  step "Building $repository:$1"
  docker build --quiet --build-arg "VERSION=$1" --tag "$repository:$1" app
  if [ -n "$context" ]; then sh -c "$load_command $repository:$1"; else load_into_cluster "$repository:$1"; fi
}

# Usage: await_workloads NAMESPACE [SELECTOR]
await_workloads() {
  local workloads workload
  workloads=$(kubectl get statefulsets,daemonsets,deployments -n "$1" -l "${2:-}" \
    -o jsonpath='{range .items[*]}{.kind}/{.metadata.name} {.spec.updateStrategy.type}{"\n"}{end}' | sed '/ OnDelete/d; s/ .*//')
  for workload in $workloads; do
    if ! kubectl rollout status -n "$1" "$workload" --timeout 6m >/dev/null; then
      if [ "$1" != kube-system ]; then
        step "The cluster's own Pods. If kube-proxy, DNS or the network plugin fails, your files are not the cause." >&2
        kubectl get pods -n kube-system >&2
      fi
      step "The namespace $1" >&2
      kubectl get pods -n "$1" -o wide >&2
      kubectl events -n "$1" --types Warning | tail -n 10 >&2
      fail "$workload in the namespace $1 did not become ready. Look at it with $(command_for run) kubectl."
    fi
    echo "$1: $workload is ready"
  done
}

# Runs a command in the Pod that has local/programs.
as_customer() { kubectl exec -n provider deployment/customers -- "$@"; }

# Prints the address at which customers order from inside the cluster.
shop_url() {
  if [ "$stage" -ge 7 ] && exists httproutes,ingresses; then echo https://tea.example; else echo http://web.default; fi
}

#!/usr/bin/env bash
# Runs your shop on a kind cluster of its own. Run it again after you change your files.
# Usage: local/up.sh [--no-metrics] [--no-checks] [--context NAME --load COMMAND]
#   --no-metrics    leaves out metrics-server and kube-state-metrics, which autoscalers and the kube_* series need
#   --no-checks     goes on even if this computer's limits, proxy or versions do not suit the cluster
#   --context NAME  uses this context of your kubeconfig instead of kind; choose a cluster that you can throw away
#   --load COMMAND  copies an image from Docker to that cluster's nodes, such as 'minikube image load'
cd "$(dirname "$0")/.." || exit
. local/lib/connect.sh
. local/lib/computer.sh
. local/lib/shop.sh
. local/lib/platform.sh

has_metrics=true
has_checks=true
while [ $# -gt 0 ]; do
  case $1 in
    --context) need_value "$@" && context=$2 && shift ;;
    --load) need_value "$@" && load_command=$2 && shift ;;
    --no-metrics) has_metrics=false ;;
    --no-checks) has_checks=false ;;
    -h | --help) usage && exit ;;
    *) refuse_argument "$1" ;;
  esac
  shift
done

if [ -z "$context" ]; then need docker kind kubectl openssl; else need docker kubectl openssl; fi
need_builder
read_stage
for directory in $(directories) restore; do render "$directory"; done >"$scratch/manifests"
if grep -q '^[^#]*imagePullPolicy.*Always' "$scratch/manifests"; then
  echo "Warning: no registry has $repository, so it cannot start with imagePullPolicy: Always." >&2
fi

if [ -z "$context" ] && $has_checks; then check_computer; fi
if [ -z "$context" ] && ! cluster_exists; then create_cluster; fi
connect
if $has_checks; then check_skew; fi
check_cluster
kubectl wait --for condition=Ready nodes --all --timeout 5m >/dev/null
if [ -z "$context" ]; then
  match_host_names
  copy_mirrors
  for image in $(other_images_in <"$scratch/manifests"); do pull_on_workers "$image"; done
fi

for tag in $(cat local/platform/*.yaml.in "$scratch/manifests" | tags_in); do build_image "$tag"; done

step "Supplying what the simulation provides at stage $stage"
provide_platform
await_workloads provider
await_workloads kube-system "$owner_label"

step "Applying your files"
for directory in $(directories); do apply_directory "$directory"; done
if [ "$stage" -ge 5 ]; then provide_prometheus; fi

step "Waiting for the shop"
for namespace in $(directories | sed s/deploy/default/); do await_workloads "$namespace"; done
if ! exists service web; then
  echo "Your files are applied. They have no Service named web yet, so customers cannot reach the shop."
  exit
fi
if [ "$stage" -lt 7 ]; then provide_entry_point; fi
url=$(shop_url)
as_customer node /programs/status.js "$url" || fail "Your files are applied, but the shop does not work. Look at it with $(command_for run) kubectl."

step "The shop is open"
address=127.0.0.1
if [ -n "$context" ]; then
  address=$(kubectl get nodes -o jsonpath='{.items[0].status.addresses[?(@.type=="InternalIP")].address}' | cut -d ' ' -f 1)
fi
if [ "$stage" -lt 7 ]; then
  echo "Visit:       http://$address:30080"
  if [ "$stage" -ge 2 ]; then echo "Order:       curl --noproxy '*' -d tea=sencha http://$address:30080/orders"; fi
elif [ "$url" = https://tea.example ]; then
  hosts_file=/etc/hosts
  # Under WSL, the browser runs on Windows.
  if [ -n "${WSL_DISTRO_NAME:-}" ]; then hosts_file='C:\Windows\System32\drivers\etc\hosts (edit it as an administrator)'; fi
  echo "Visit:       $url:30443, with the line '$address tea.example staging.tea.example' in $hosts_file"
  echo "Order:       curl --noproxy '*' --cacert '$state/tea.crt' --resolve tea.example:30443:$address -d tea=sencha $url:30443/orders"
else
  echo "Your files have no HTTPRoute yet, so it can be reached only from inside the cluster."
fi
if [ "$stage" -ge 5 ]; then echo "Prometheus:  http://$address:30090"; fi
echo "Look inside: $(command_for run) kubectl get pods"
echo "Bad days:    $(command_for bad-day) --help"
if [ "$stage" -ge 11 ]; then echo "Flux:        flux/ was not applied, because it needs your Git remote. See local/publish.sh --help."; fi

# shellcheck shell=bash disable=SC2034
# What every script begins with: its options, the project's stage, and the one cluster that it may use.
# The scripts keep to bash 3.2, which macOS has.
set -euo pipefail

# Credentials stay outside the repository, where they cannot be committed or handed in.
state=${XDG_STATE_HOME:-$HOME/.local/state}/tea-shop
owner_label=app.kubernetes.io/managed-by=tea-shop-local
context=
load_command=
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

. local/lib/kind.sh

step() { printf '\n== %s\n' "$1"; }

fail() {
  echo "${0##*/}: $1" >&2
  exit 2
}

# Git Bash rewrites arguments such as /programs/status.js as Windows paths.
case $OSTYPE in msys* | cygwin*) fail "On Windows, run this in WSL 2. Git Bash, MSYS2 and Cygwin are not supported." ;; esac

# Prints the comment at the top of the script.
usage() { sed -n '2,/^[^#]/s/^# \{0,1\}//p' "local/${0##*/}"; }

# Prints how to call another script for the same cluster.
command_for() { echo "local/$1.sh${context:+ --context $context}"; }

refuse_argument() { fail "Unexpected argument: $1. See local/${0##*/} --help."; }

need_value() { [ -n "${2:-}" ] || fail "$1 needs a value."; }

need() {
  local tool missing=
  for tool in "$@"; do
    command -v "$tool" >/dev/null || missing="$missing $tool"
  done
  [ -z "$missing" ] || fail "Install these tools first:$missing"
}

read_stage() {
  local lab name
  [ -f workbook.yaml ] || fail "workbook.yaml is missing. Keep local/ in the directory of your project."
  lab=$(sed -n 's|^lab:.*project/\([a-z]*\).*|\1|p' workbook.yaml)
  stage=0
  for name in open orders receipts release alerts database https staging intruder sale git; do
    stage=$((stage + 1))
    if [ "$name" = "$lab" ]; then return; fi
  done
  fail "workbook.yaml names no stage of the tea shop. Expected a line such as: lab: project/open"
}

# From here on, every tool gets a kubeconfig that has this cluster and no other.
connect() {
  need kubectl
  if [ -n "$context" ]; then
    kubectl config view --minify --flatten --context "$context" >"$scratch/kubeconfig" ||
      fail "Cannot read the context $context from your kubeconfig."
  else
    need docker kind
    cluster_exists || fail "There is no cluster yet. Run local/up.sh, or name one with --context. Your current context is never used."
    own_kubeconfig >"$scratch/kubeconfig"
  fi
  chmod 600 "$scratch/kubeconfig"
  export KUBECONFIG=$scratch/kubeconfig
  # These would take precedence over the kubeconfig.
  export KUBERC=off
  unset HELM_KUBEAPISERVER HELM_KUBECONTEXT HELM_KUBETOKEN HELM_NAMESPACE
  kubectl config set-context --current --namespace default >/dev/null
}

exists() {
  local found
  found=$(kubectl get "$@" --ignore-not-found -o name) || fail "Cannot read from the cluster."
  [ -n "$found" ]
}

# Prints the stage that local/up.sh has set the cluster up for, if any.
installed_stage() {
  kubectl get namespace provider --ignore-not-found -o jsonpath='{.metadata.labels.tea-shop-stage}'
}

# shellcheck shell=bash
# The parts of a bad day: customers, releases, measures and the verdict.
run=$(date +%s)
events=$scratch/events
measures=$scratch/measures
customers=
clean_up=:
survived=true
exit_code=2

# Usage: start_customers SECONDS-BETWEEN-ORDERS [ORDERS] [PACKETS]. The day's clock starts with their first visit.
start_customers() {
  local url
  url=$(shop_url)
  step "Before the day"
  as_customer node /programs/status.js "$url" || fail "The shop does not work even on a good day."
  step "Playing $day"
  as_customer node /programs/customers.js --run "$run" --url "$url" --stage "$stage" --visits "$visits" \
    --every "$1" --orders "${2:-200}" --quantity "${3:-1}" >"$events" &
  customers=$!
  SECONDS=0
  by 60 test -s "$events" || fail "The customers did not start."
  SECONDS=0
}

# Waits until this second of the day.
at() { if [ "$1" -gt "$SECONDS" ]; then sleep $(($1 - SECONDS)); fi; }

# Usage: by SECOND COMMAND... Repeats the command until it succeeds, or fails at that second of the day.
by() {
  until "${@:2}"; do
    if [ "$SECONDS" -ge "$1" ]; then return 1; fi
    sleep 1
  done
}

# Usage: has_seen COUNT EVENT
has_seen() { [ "$(grep -c " $2" "$events")" -ge "$1" ]; }

sql() {
  local namespace=default app=database pod
  if [ "$stage" -lt 6 ]; then namespace=provider app=postgres; fi
  pod=$(kubectl get pods -n "$namespace" -l "app=$app" -o jsonpath='{.items[0].metadata.name}')
  kubectl exec -n "$namespace" "$pod" -- psql -U shop -tA -c "$1"
}

# Usage: stop_customers [SECONDS]. They wait that long for their remaining receipts.
stop_customers() {
  as_customer sh -c "echo ${1:-30} >/tmp/$run"
  wait "$customers" || fail "The customers stopped early, so the day has no result."
  customers=
  if has_seen 1 'order ok'; then
    { sql 'SELECT reference FROM orders' || true; } | sed 's/^/0 stored ok /' >>"$events"
  fi
  step "What the customers saw"
  awk -v stage="$stage" -v measures="$measures" -f local/lib/measure.awk "$events"
}

note() { echo "$1 $2" >>"$measures"; }

# Usage: require PROMISE MEASURE OPERATOR LIMIT, with an operator of `test`.
require() {
  local value
  value=$(awk -v name="$2" '$1 == name { print $2 }' "$measures")
  if test "$value" "$3" "$4"; then
    echo "  kept:   $1"
  else
    echo "  BROKEN: $1 ($2: $value)"
    survived=false
  fi
}

# Usage: note_success MEASURE COMMAND...
note_success() { if "${@:2}"; then note "$1" 1; else note "$1" 0; fi; }

require_no_failure() {
  require "No visit fails" failedVisits -eq 0
  require "No visit shows a part as not reachable" partialVisits -eq 0
  require "No order fails" failedOrders -eq 0
  require "Every accepted order is in the database" lostOrders -eq 0
}

require_receipts_within() {
  require "No receipt is lost" missingReceipts -eq 0
  require "Each receipt is sent within $1 seconds" slowestReceipt -le "$1"
}

# Usage: require_recovery PROMISE SECOND
require_recovery() { require "$1" lastFailedOrder -lt "$2"; }

need_own_nodes() { [ -z "$context" ] || fail "$day reaches into kind's nodes, so it cannot be played with --context."; }

forget_errors() {
  step "Restarting Prometheus, so that the errors of an earlier day page no one"
  kubectl rollout restart -n monitoring deployment/prometheus
  kubectl rollout status -n monitoring deployment/prometheus --timeout 3m >/dev/null
}

prepare_release() {
  need_builder
  build_image "$1"
}

# Prints the Deployments whose Pods have one of these values of the label app, which are separated by |.
deployments_of() {
  kubectl get deployments -o jsonpath='{range .items[*]}{.metadata.name} {.spec.template.metadata.labels.app}{"\n"}{end}' |
    awk -v programs="^($1)\$" '$2 ~ programs { print $1 }'
}

# Runs the Jobs in deploy/ again, after this script of sed has changed them.
rerun_jobs() {
  render deploy | kubectl create --dry-run=client --validate=false -o yaml -f - | awk '
    function flush() { if (document ~ /\nkind: Job\n/) print "---" document; document = "" }
    /^---$/ { flush(); next }
    { document = document "\n" $0 }
    END { flush() }' | sed "$1" >"$scratch/jobs.yaml"
  if [ ! -s "$scratch/jobs.yaml" ]; then return; fi
  afterwards kubectl delete --ignore-not-found -f "$scratch/jobs.yaml"
  kubectl replace --force -f "$scratch/jobs.yaml"
  kubectl wait --for condition=Complete --timeout 60s -f "$scratch/jobs.yaml"
}

# Usage: release VERSION [PROGRAMS]. It does what provided/release.sh does, but needs neither yq nor Git.
release() {
  local retag="s|tea-shop:[0-9.]*|tea-shop:$1|g" names name template spec
  names=$(deployments_of "${2:-web|api|worker}")
  [ -n "$names" ] || fail "There is no Deployment to release."
  if [ "$stage" -ge 8 ]; then rerun_jobs "$retag"; fi
  for name in $names; do
    template=$(kubectl get deployment "$name" -o jsonpath='{.spec.template}')
    spec=$(kubectl get deployment "$name" -o jsonpath='{.spec.template.spec}' | sed "$retag")
    afterwards kubectl patch deployment "$name" --type json -p "[{\"op\": \"replace\", \"path\": \"/spec/template\", \"value\": $template}]"
    kubectl patch deployment "$name" --type merge \
      -p "{\"spec\": {\"template\": {\"metadata\": {\"annotations\": {\"released-at\": \"$run\"}}, \"spec\": $spec}}}"
  done
}

is_rolled_out_by() {
  local name
  for name in $(deployments_of 'web|api|worker'); do
    kubectl rollout status "deployment/$name" --timeout "$(($1 > SECONDS ? $1 - SECONDS : 1))s" >/dev/null || return
  done
}

# Runs a script of provided/ that creates a Job, and waits for that Job.
run_job() {
  local job
  job=$(sh "$@" | awk '/^job.* created$/ { print $1 }')
  [ -n "$job" ] && kubectl wait --for condition=Complete --timeout 60s "$job"
}

# Registers a command that undoes a fault, also if the day is interrupted.
afterwards() { clean_up="$(printf '%q ' "$@"); $clean_up"; }

undo_faults() {
  eval "$clean_up"
  clean_up=:
}

give_verdict() {
  awk -v head="\"day\": \"$day\", \"stage\": $stage, \"survived\": $survived" '
    { fields = fields ", \"" $1 "\": " $2 }
    END { print "{" head fields "}" }' "$measures" >>"$record"
  if $survived; then exit_code=0; else exit_code=1; fi
}

end_day() {
  set +e
  if [ -n "$customers" ]; then as_customer sh -c "echo 0 >/tmp/$run"; fi
  if [ "$clean_up" != : ]; then
    step "Undoing the day"
    undo_faults
    (await_workloads default >/dev/null)
  fi
  rm -rf "$scratch"
  case $exit_code in
    0) step "The shop survived $day" ;;
    1) step "The shop did not survive $day" ;;
  esac
  exit "$exit_code"
}

# shellcheck shell=bash
# The project's bad days. Each has a line in this table and a function, which causes the fault and names the promises.
days='DAY            STAGE  WHAT HAPPENS
pod-deleted    1      A Pod of web is deleted by force
first-orders   2      Three customers order tea
new-password   2      The password of the database changes
hung-report    3      The warehouse stops responding
good-release   4      Version 1.1 is released
bad-release    4      Version 1.2 is released, and never becomes ready
large-order    4      The workers are replaced during a long receipt
no-orders      5      Version 1.4 is released, and takes no orders
false-alarm    5      A container crashes, and later orders fail for 45 seconds
hung-worker    5      The workers hang
memory-leak    5      Version 1.3 is released, and leaks memory
database-pod   6      The Pod of the database is deleted
dropped-table  6      The orders are backed up, dropped and restored
stranger       7      A stranger tries plain HTTP and the internal paths
rehearsal      8      The owner orders in staging
migration      8      Version 2.0 is released, and needs a new column
intruder       9      An intruder looks around in web
rush           10     The sale brings work for five workers
drain          10     Two nodes are drained, one after the other
lost-node      10     A node freezes'

day_pod_deleted() {
  start_customers 1 0
  at 5
  kubectl delete pod "$(kubectl get pods -l app=web -o jsonpath='{.items[0].metadata.name}')" --force --wait=false
  at 20
  stop_customers
  require "At most the visits of half a second fail" failedVisits -le $(((visits + 1) / 2))
}

day_first_orders() {
  start_customers 4 3
  at 12
  stop_customers
  require_no_failure
  if [ "$stage" -ge 3 ]; then require_receipts_within 30; fi
}

day_new_password() {
  local limit password
  password=$(openssl rand -hex 16)
  start_customers 7
  at 5
  sh provided/change-password.sh "$password"
  limit=$((SECONDS + 120))
  # The provider's database has no volume, and takes its password from this Secret at each start.
  if [ "$stage" -lt 6 ]; then kubectl patch secret postgres -n provider -p "{\"stringData\": {\"password\": \"$password\"}}"; fi
  at $((limit + 15))
  stop_customers
  require_recovery "Orders work again after 2 minutes" "$limit"
  if ! $survived; then afterwards kubectl delete pods -l app=api; fi
}

in_warehouse() {
  local pod
  for pod in $(kubectl get pods -n provider -l app=warehouse -o name); do kubectl exec -n provider "$pod" -- "$@"; done
}

warehouse_has() {
  sleep 4
  kubectl logs -n provider -l app=warehouse --tail -1 --since "$((SECONDS - $2))s" | grep "^$1" >/dev/null
}

day_hung_report() {
  local hung
  start_customers 70
  afterwards in_warehouse rm -f /tmp/hung
  in_warehouse touch /tmp/hung
  note_success reportHung by 150 warehouse_has ignored 0
  hung=$SECONDS
  undo_faults
  note_success reportStopped by $((hung + 120)) warehouse_has abandoned 0
  note_success nextReport by $((hung + 135)) warehouse_has received "$hung"
  stop_customers
  require "A report is sent every 2 minutes" reportHung -eq 1
  require "The report that hangs is stopped within 2 minutes" reportStopped -eq 1
  require "The next report arrives" nextReport -eq 1
  # A report that still hangs would block those of later days.
  if ! $survived; then afterwards kubectl delete pods -l app=report --field-selector status.phase=Running; fi
}

play_release() {
  prepare_release "$1"
  start_customers 7
  at 5
  release "$1"
  note_success rolledOut is_rolled_out_by 245
  # The last old Pods are still stopping.
  sleep 15
  stop_customers
  require "The release ends within 4 minutes" rolledOut -eq 1
  require_no_failure
}

day_good_release() { play_release 1.1; }

day_bad_release() {
  prepare_release 1.2
  start_customers 12
  at 5
  release 1.2
  sleep 60
  stop_customers
  require_no_failure
  require_receipts_within 45
}

day_large_order() {
  start_customers 1 1 10
  by 30 has_seen 1 'receipt sending' || fail "No worker began the receipt."
  kubectl delete pods -l app=worker --wait=false
  stop_customers 60
  require "The receipt is sent" missingReceipts -eq 0
}

day_no_orders() {
  forget_errors
  prepare_release 1.4
  start_customers 12
  at 10
  release 1.4 web
  by $((SECONDS + 420)) has_seen 1 page || true
  stop_customers
  require "The owner is paged within 7 minutes, and not before the release" firstPage -ge 10
}

day_false_alarm() {
  need_own_nodes
  forget_errors
  prepare_release 1.4
  start_customers 12
  at 40
  signal_program SIGKILL web 1
  at 100
  release 1.4 web
  sleep 45
  undo_faults
  by 360 has_seen 1 page || true
  stop_customers
  require "The owner is not paged" firstPage -eq -1
}

day_hung_worker() {
  need_own_nodes
  forget_errors
  start_customers 24
  by 30 has_seen 1 'receipt sent' || fail "The workers send no receipts even on a good day."
  afterwards signal_program SIGCONT worker 99
  signal_program SIGSTOP worker 99
  note_success noticed by $((SECONDS + 420)) is_worker_noticed "$(grep -c 'receipt sent' "$events")"
  stop_customers
  require "Within 7 minutes, receipts are sent again or the owner is paged" noticed -eq 1
}

is_worker_noticed() { has_seen $(($1 + 1)) 'receipt sent' || has_seen 1 page; }

day_memory_leak() {
  local peak
  prepare_release 1.3
  start_customers 1 0
  release 1.3
  sleep 330
  stop_customers
  peak=$(as_customer node /programs/peak-memory.js "$SECONDS")
  note peakMebibytes "$peak"
  require "No container uses more than 256 MiB" peakMebibytes -le 256
}

day_database_pod() {
  local limit
  start_customers 5
  at 8
  kubectl delete pods -l app=database --wait=false
  limit=$((SECONDS + 30))
  at $((limit + 12))
  stop_customers
  require "Every accepted order is in the database" lostOrders -eq 0
  require_recovery "Orders work again after 30 seconds" "$limit"
}

day_dropped_table() {
  start_customers 3 2
  by 20 has_seen 2 'order ok' || fail "The shop took no orders to back up."
  if run_job provided/run-now.sh backup; then
    sql 'DROP TABLE orders'
    note_success restored run_job provided/restore.sh
  else
    echo "The backup failed, so the table was not dropped."
    note restored 0
  fi
  stop_customers
  require "The backup and the restore complete" restored -eq 1
  require "Every accepted order is in the database" lostOrders -eq 0
}

status_of() { as_customer node /programs/request.js "$@"; }

day_stranger() {
  local path status exposed=0
  for path in metrics healthz ready internal/settings; do
    status=$(status_of "https://tea.example/$path")
    if [ "$status" = 200 ]; then exposed=$((exposed + 1)); fi
  done
  note exposedPaths "$exposed"
  note httpsStatus "$(status_of https://tea.example/)"
  note_success redirected grep -q '^30[1278]' <<<"$(status_of http://tea.example/)"
  require "The page is served over HTTPS" httpsStatus -eq 200
  require "Plain HTTP redirects" redirected -eq 1
  require "No internal path responds" exposedPaths -eq 0
}

day_rehearsal() {
  local order status accepted=0
  start_customers 1 0
  # Staging's worker could take a single receipt by chance, even from a queue that it shares with production.
  for order in 1 2 3 4; do
    status=$(status_of https://staging.tea.example/orders "tea=oolong&gift=yes&reference=$run-staging-$order")
    if [ "$status" = 201 ]; then accepted=$((accepted + 1)); fi
  done
  note stagingOrders "$accepted"
  sleep 20
  stop_customers
  note realOrders "$(sql "SELECT count(*) FROM orders WHERE reference LIKE '$run-staging-%'")"
  note stagingReceipts "$(kubectl logs -n staging -l app=worker --tail -1 | grep -c "sending the receipt for $run-staging")"
  require "Staging takes the orders" stagingOrders -eq 4
  require "The orders stay out of production's database" realOrders -eq 0
  require "Staging's own worker takes the receipts" stagingReceipts -eq 4
}

day_migration() {
  if render deploy | tags_in | grep '^2' >/dev/null; then fail "Production must be at 1.x in your files."; fi
  # An earlier run of this day has left its column.
  sql 'ALTER TABLE IF EXISTS orders DROP COLUMN IF EXISTS gift'
  play_release 2.0
}

in_web() { kubectl exec service/web -- "$@" >/dev/null 2>&1; }

is_cut_off() { [ "$(status_of http://web.default/healthz)" = 0 ]; }

# Some network plugins accept policies and ignore them, which is not the shop's fault.
need_policies() {
  if is_cut_off; then fail "The shop does not work even on a good day."; fi
  afterwards kubectl delete networkpolicy no-egress -n provider
  kubectl apply -n provider -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: no-egress }
spec: { podSelector: {}, policyTypes: [Egress] }
END
  by $((SECONDS + 20)) is_cut_off || fail "This cluster does not enforce NetworkPolicies. If Docker has restarted, run $(command_for up) again."
  undo_faults
}

day_intruder() {
  local database
  need_policies
  in_web which nc || fail "Cannot run nc in a Pod of web."
  database=$(kubectl get pods -l app=database -o jsonpath='{.items[0].status.podIP}')
  note_success reachedDatabase in_web nc -w 2 "$database" 5432 -e true
  note_success reachedQueue in_web nc -w 2 redis.provider 6379 -e true
  note_success foundToken in_web test -e /var/run/secrets/kubernetes.io/serviceaccount/token
  note_success hasPrivileges in_web grep -E 'CapBnd:.*[1-9a-f]|(NoNewPrivs|Seccomp):.0' /proc/self/status
  note_success canWrite in_web grep '^[^ ]* / [^ ]* rw' /proc/mounts
  require "The intruder cannot reach the database" reachedDatabase -eq 0
  require "The intruder cannot reach the queue" reachedQueue -eq 0
  require "The intruder finds no token" foundToken -eq 0
  require "The intruder has no privileges" hasPrivileges -eq 0
  require "The root file system is read-only" canWrite -eq 0
}

day_rush() {
  exists apiservice v1beta1.metrics.k8s.io || fail "rush needs metrics-server. Run local/up.sh without --no-metrics."
  start_customers 6 20 7
  at 120
  stop_customers 80
  require "No order fails" failedOrders -eq 0
  require_receipts_within 75
}

day_drain() {
  local node name undrained=0
  start_customers 12
  # The drains leave every Pod on worker-2, and the scheduler spreads only new ones.
  for name in $(deployments_of 'web|api|worker'); do afterwards kubectl rollout restart "deployment/$name"; done
  afterwards kubectl uncordon worker-2 worker-3
  for node in worker-2 worker-3; do
    echo "Draining $node"
    kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --force --timeout 4m >/dev/null || undrained=$((undrained + 1))
    kubectl uncordon "$node"
  done
  note undrainedNodes "$undrained"
  note drainSeconds "$SECONDS"
  sleep 15
  stop_customers
  require "Both nodes are drained" undrainedNodes -eq 0
  require "The drains end within 4 minutes" drainSeconds -le 240
  require_no_failure
}

day_lost_node() {
  local limit
  need_own_nodes
  start_customers 6
  afterwards docker unpause "$(container_of worker-2)"
  docker pause "$(container_of worker-2)"
  limit=$((SECONDS + 70))
  at $((limit + 25))
  stop_customers 10
  note laterReceipts "$(awk -v limit="$limit" '$1 >= limit && $3 == "sent" { count++ } END { print count + 0 }' "$events")"
  require_recovery "Orders work again after 70 seconds" "$limit"
  require "Receipts are sent again by then" laterReceipts -gt 0
}

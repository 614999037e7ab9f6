# shellcheck shell=bash
# Starts shops on the real nodes through the reader's own scripts. shops.sh lists them, and says what they must do.
#   bash test/parity/start-nodes.sh test/parity/shop/trial.sh GATEWAY-API.yaml [SHOP…]
. "$TOP/test/parity/shop/cluster.sh"
. "$TOP/test/parity/shop/shops.sh"

shop_cluster "${1:?give the file standard-install.yaml of the Gateway API}"
shift
[ $# -gt 0 ] || set -- stage-2 chart stage-10 second
failures=0
for name in "$@"; do
  fresh_volumes
  # In a condition, bash would ignore `set -e`.
  (set -eo pipefail; write_shop "$name" ~/"$name"; try_shop ~/"$name" --no-metrics)
  status=$?
  remove_shop ~/"$name" && ~/"$name"/local/down.sh || status=1
  if [ $status = 0 ]; then echo "PASSED: $name"; else echo "FAILED: $name"; failures=$((failures + 1)); fi
done
echo "$(($# - failures)) passed, $failures failed"
[ $failures = 0 ]

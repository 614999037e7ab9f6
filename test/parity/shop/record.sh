# shellcheck shell=bash
# Plays each bad day of pairs.txt on the real nodes, with the last reference and without that day's protection.
#   bash test/parity/start-nodes.sh test/parity/shop/record.sh GATEWAY-API.yaml OUTPUT.jsonl [RUNS] [PATTERN]
# Each run appends a line to OUTPUT, and runs that it already has are skipped, so an interrupted recording continues.
# PATTERN selects pairs, such as 'large-order grace-period'. Three runs of all pairs take six hours, mostly of waiting.
# Several copies of this script can share the work and OUTPUT. Each has its own cluster, and needs an idle core.
. "$TOP/test/parity/shop/cluster.sh"
. "$TOP/test/parity/shop/shops.sh"

# Pairs with the same answer are adjacent, so that it is installed once.
list_pairs() {
  local file=$TOP/test/parity/shop/pairs.txt
  awk '!/^#/ { print $1, "nothing" }' "$file"
  awk '!/^#/ { for (at = 2; at <= NF; at++) print $1, $at }' "$file" | sort -sk 2
}

record_pair() {
  local day=$1 without=$2 visits=1 recorded run
  # Visits take most of the CPU time, so only the days that they decide get the simulation's rate.
  case $day in pod-deleted | good-release | bad-release | migration | drain) visits=10 ;; esac
  flock -n 4 || return 0
  recorded=$(jq -s "map(select(.day == \"$day\" and .without == \"$without\")) | length" "$output")
  [ "$recorded" -lt "$runs" ] || return 0
  # Each answer gets a new shop, because applying it would not delete what the one before has added.
  if [ "$without" != "$installed" ]; then
    installed=
    remove_shop ~/shop && fresh_volumes || return
    node "$TOP/test/parity/shop/write-answer.ts" "$without" ~/shop && ~/shop/local/up.sh --no-metrics || return
    installed=$without
  fi
  for ((run = recorded; run < runs; run++)); do
    echo "PLAYING: $day without $without, run $((run + 1))"
    true >~/result
    ~/shop/local/bad-day.sh "$day" --visits "$visits" --record ~/result
    [ -s ~/result ] || { installed=; return 1; }
    jq -c "{without: \"$without\"} + ." ~/result >>"$output"
  done
}

output=$(cd "$TOP" && realpath "${2:?give the file standard-install.yaml of the Gateway API, and the output file}") && touch "$output" || exit 2
runs=${3:-3}
installed=
status=0
locks=$TOP/.cache/recording-locks
mkdir -p "$locks"
shop_cluster "$1"
write_shop stage-11 ~/shop
while read -r -u 3 day without; do
  record_pair "$day" "$without" 4>"$locks/$day.$without" || { echo "NOT RECORDED: $day without $without"; status=1; }
done 3< <(list_pairs | grep -E "${4:-.}")
exit $status

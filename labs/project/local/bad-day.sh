#!/usr/bin/env bash
# Plays a bad day on the running shop while customers visit and order, and prints what was lost.
# It exits with 0 if the shop survives, with 1 if it does not, and with 2 if the day could not be played.
# Usage: local/bad-day.sh DAY [--visits NUMBER] [--record FILE] [--context NAME [--load COMMAND]]
#   --visits NUMBER    visits to the page in each second, from 1 to 99; the default is 10, as in the simulation
#   --record FILE      appends the verdict and all measures to this file, as a line of JSON
#   --context, --load  as for local/up.sh
# Play on an idle computer: without spare CPU time, requests time out even in a correct shop.
# The book has not yet confirmed these days on a real cluster: intruder, rush
caller=$PWD
cd "$(dirname "$0")/.." || exit
. local/lib/connect.sh
. local/lib/shop.sh
. local/lib/play.sh
. local/lib/days.sh

day=
visits=10
record=/dev/null
while [ $# -gt 0 ]; do
  case $1 in
    --context) need_value "$@" && context=$2 && shift ;;
    --load) need_value "$@" && load_command=$2 && shift ;;
    --visits) need_value "$@" && visits=$2 && shift ;;
    --record) need_value "$@" && record=$2 && shift ;;
    -h | --help) usage && printf '\n%s\n' "$days" && exit ;;
    -*) refuse_argument "$1" ;;
    *) if [ -z "$day" ]; then day=$1; else refuse_argument "$1"; fi ;;
  esac
  shift
done
case $visits in [1-9] | [1-9][0-9]) ;; *) fail "--visits must be from 1 to 99, not $visits." ;; esac
case $record in /*) ;; *) record=$caller/$record ;; esac
first_stage=$(awk -v day="$day" 'NR > 1 && $1 == day { print $2 }' <<<"$days")
[ -n "$first_stage" ] || fail "Name one of these days:
$days"
true >>"$record" || fail "Cannot write to $record."

connect
stage=$(installed_stage) || fail "Cannot read from the cluster."
[ -n "$stage" ] || fail "The shop is not running there. Run $(command_for up) first."
[ "$stage" -ge "$first_stage" ] || fail "$day belongs to stage $first_stage, and the shop is at stage $stage."

trap end_day EXIT
trap 'exit 2' INT TERM
"day_${day//-/_}"
give_verdict

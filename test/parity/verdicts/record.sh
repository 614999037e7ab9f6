# shellcheck shell=bash
# Plays each answer of pairs.yaml RUNS (3) times on the real nodes, and appends the runs to test/parity/data/verdicts.
#   bash test/parity/start-nodes.sh test/parity/verdicts/record.sh [PATTERN] [RUNS]
# PATTERN selects pairs, such as 'drain hardened'. Recorded runs are skipped, so an interrupted recording continues.
# shellcheck source=test/parity/verdicts/cluster.sh
. "$TOP/test/parity/verdicts/cluster.sh"

verdicts_cluster || exit 2
status=0
for round in $(seq "${2:-3}"); do record_round "$round" "${1:-.}" || status=1; done
exit $status

# shellcheck shell=bash
# The shell that record.ts drives, with the functions of the file $1. For each file name on its input, it runs that file and prints the exit code.
# shellcheck source=test/parity/incidents/cluster.sh
. "$1"

while read -r script; do
  # shellcheck source=/dev/null
  . "$script" </dev/null >"$script.out" 2>&1
  echo $?
done

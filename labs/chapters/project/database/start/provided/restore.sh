#!/bin/sh
# Creates the Job in restore/, after deleting that of an earlier restore.
# Usage: sh provided/restore.sh
if grep -rqs kind restore; then
  for job in $(kubectl get jobs -o jsonpath="{.items[?(@.spec.template.metadata.labels.app=='restore')].metadata.name}"); do
    kubectl delete job "$job"
  done
  kubectl create -R -f restore
else
  echo 'restore/ has no manifest, so looking for a CronJob instead' >&2
  sh provided/run-now.sh restore
fi

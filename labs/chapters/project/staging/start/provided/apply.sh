#!/bin/sh
# Applies production, the alerts and staging. The Apply button runs this.
# Helm needs --force-conflicts to take back the fields that release.sh has changed.
set -e
for directory in deploy monitoring; do
  if [ -f $directory/Chart.yaml ]; then
    helm upgrade --install $directory ./$directory --force-conflicts
  elif [ -f $directory/kustomization.yaml ]; then
    kubectl apply -k $directory
  else
    kubectl apply -R -f $directory
  fi
done
if [ -f staging/kustomization.yaml ]; then
  kubectl apply -n staging -k staging
elif [ -f staging/values.yaml ]; then
  helm upgrade --install deploy ./deploy -n staging -f staging/values.yaml --force-conflicts
fi

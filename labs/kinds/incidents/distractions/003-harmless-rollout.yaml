version: 1
touches: [web]
change:
  - kubectl -n <<ns>> set env deployment/<<web>> TZ=UTC
  - kubectl -n <<ns>> annotate deployment/<<web>> kubernetes.io/change-cause='Change OPS-<<changeNumber>>3'
  - kubectl -n <<ns>> rollout status deployment/<<web>> --timeout=30s

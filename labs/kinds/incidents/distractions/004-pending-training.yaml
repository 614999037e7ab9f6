version: 1
touches: []
change:
  - kubectl run model-training --image=busybox:1.37 --overrides='{"spec":{"nodeSelector":{"accelerator":"gpu"}}}' -- sleep 3600

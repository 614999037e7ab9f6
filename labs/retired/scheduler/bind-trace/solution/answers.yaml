steps:
  - created
  - seen-by-scheduler
  - filtered
  - scored
  - reserved
  - bound
  - seen-by-kubelet
  - sandbox
  - pulled
  - started
  - reported
connections: [ scheduler-api, kubelet-api ]

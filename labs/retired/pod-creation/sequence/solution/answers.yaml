order:
  - deployment
  - replica-set
  - pod
  - bound
  - sandbox
  - network
  - pull
  - created
  - started
  - second-created
  - ready
  - endpoint
who:
  replica-set: deployment-controller
  pod: replica-set-controller
  bound: scheduler
  network: node
  pull: node
  ready: node
  endpoint: slice-controller
wrong: [ ip-last, all-then-start, scheduler-tells ]

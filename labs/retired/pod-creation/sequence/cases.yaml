right:
  sentences-reversed:
    says: the sentences in another order
    answers: { wrong: [scheduler-tells, all-then-start, ip-last] }
  sentences-spaced:
    says: spaces around the ids
    answers: { wrong: [" ip-last", "scheduler-tells ", all-then-start] }
  who-reversed:
    says: the actors in another order
    answers:
      who:
        endpoint: slice-controller
        ready: node
        pull: node
        network: node
        bound: scheduler
        pod: replica-set-controller
        replica-set: deployment-controller

wrong:
  ip-last:
    says: the IP after the containers
    answers:
      order:
        - deployment
        - replica-set
        - pod
        - bound
        - sandbox
        - pull
        - created
        - started
        - second-created
        - network
        - ready
        - endpoint
    fails: order
    message: order/ip-last
  all-then-start:
    says: all created, then all started
    answers:
      order:
        - deployment
        - replica-set
        - pod
        - bound
        - sandbox
        - network
        - pull
        - created
        - second-created
        - started
        - ready
        - endpoint
    fails: order
    message: order/all-then-start
  pod-first:
    says: kubectl makes the Pod
    answers:
      order:
        - deployment
        - pod
        - replica-set
        - bound
        - sandbox
        - network
        - pull
        - created
        - started
        - second-created
        - ready
        - endpoint
    fails: order
    message: order/pod-first
  bound-late:
    says: bound when the sandbox is there
    answers:
      order:
        - deployment
        - replica-set
        - pod
        - sandbox
        - bound
        - network
        - pull
        - created
        - started
        - second-created
        - ready
        - endpoint
    fails: order
  endpoint-early:
    says: an endpoint before it is ready
    answers:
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
        - endpoint
        - second-created
        - ready
    fails: order
  kubelet-binds:
    says: the kubelet takes the Pod
    answers: { who/bound: node }
    fails: who
    message: who/node-binds
  scheduler-network:
    says: the scheduler gives the IP
    answers: { who/network: scheduler }
    fails: who
    message: who/scheduler-ip
  one-controller:
    says: the Deployment makes Pods
    answers: { who/pod: deployment-controller }
    fails: who
  two-found:
    says: one wrong sentence not seen
    answers: { wrong: [ip-last, all-then-start] }
    fails: wrong
    message: wrong/scheduler-tells
  ip-believed:
    says: the IP sentence believed
    answers: { wrong: [all-then-start, scheduler-tells] }
    fails: wrong
    message: wrong/ip-last
  start-believed:
    says: the start sentence believed
    answers: { wrong: [ip-last, scheduler-tells] }
    fails: wrong
    message: wrong/all-then-start

standard: [answers]
evidence:
  order: { recording: test/parity/data/keys/real-pods.txt }
  who: { recording: test/parity/data/keys/real-pods.txt }
  wrong: { recording: test/parity/data/keys/real-pods.txt }

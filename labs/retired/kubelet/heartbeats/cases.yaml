right:
  one-more:
    says: 61 heartbeats, as the first counts too
    answers: { leases: 61 }
  three-states: { says: three times the node's status, answers: { nodes: 3 } }
  a-minute: { says: 1 min, answers: { noticed: 1 min } }

wrong:
  each-second:
    says: a heartbeat each second
    answers: { leases: 600 }
    fails: leases
    message: leases/every-second
  few-leases: { says: a heartbeat each minute, answers: { leases: 10 }, fails: leases }
  status-with-lease:
    says: the node's status each time
    answers: { nodes: 60 }
    fails: nodes
    message: nodes/with-each-lease
  no-status: { says: the node's status never, answers: { nodes: 0 }, fails: nodes }
  pods-each-time:
    says: the Pod's status each time
    answers: { pods: 60 }
    fails: pods
    message: pods/periodic
  pods-each-minute:
    says: the Pod's status each minute
    answers: { pods: 10 }
    fails: pods
    message: pods/periodic
  forty:
    says: after 40 seconds, as before 1.32
    answers: { noticed: 40 s }
    fails: noticed
    message: noticed/before-1-32
  ten:
    says: after one heartbeat
    answers: { noticed: 10 s }
    fails: noticed
    message: noticed/one-heartbeat
  five-minutes:
    says: after five minutes
    answers: { noticed: 300 s }
    fails: noticed
    message: noticed/five-minutes
  ends:
    says: the program ends with the kubelet
    answers: { program: ends }
    fails: program
    message: program/ends
  restarts:
    says: the program is restarted
    answers: { program: restarts }
    fails: program
    message: program/restarts

standard: [answers]

survivors:
  answer:leases/one-*: whether the first and the last heartbeat fall into the ten minutes is chance
  answer:nodes/one-*: the same of the reports every five minutes
evidence:
  leases: { recording: test/parity/data/keys/real-pods.txt }
  nodes: { recording: test/parity/data/keys/real-pods.txt }
  pods: { recording: test/parity/data/keys/real-pods.txt }
  noticed: { recording: test/parity/data/keys/real-failures.txt }
  program: { recording: test/parity/data/keys/real-failures.txt }

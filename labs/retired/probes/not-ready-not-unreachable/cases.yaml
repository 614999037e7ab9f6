right:
  count-as-text: { says: the count as text, answers: { restarts: "0" } }
  count-in-words: { says: the count with its word, answers: { restarts: 0 times } }
  count-in-chinese: { says: the count with a Chinese unit, answers: { restarts: 0次 } }

wrong:
  container-restarts:
    says: the container restarts
    answers: { restarts: 1 }
    fails: restarts
    message: restarts/readiness-restarts
  restarts-often:
    says: restarts every 15 s
    answers: { restarts: "8" }
    fails: restarts
    message: restarts/readiness-restarts
  pod-ip-blocked:
    says: the Pod IP is blocked
    answers: { pod-ip: refused }
    fails: pod-ip
    message: pod-ip/refused
  pod-ip-silent:
    says: packets to the Pod IP are lost
    answers: { pod-ip: silent }
    fails: pod-ip
    message: pod-ip/silent
  service-still-answers:
    says: the Service still sends to it
    answers: { service: answered }
    fails: service
    message: service/answered
  open-is-cut: { says: the open connection is cut, answers: { open: cut }, fails: open, message: open/cut }
  open-moves:
    says: the open connection moves to another Pod
    answers: { open: moved }
    fails: open
    message: open/moved
  endpoint-deleted:
    says: the endpoint is deleted
    answers: { endpoint: removed }
    fails: endpoint
    message: endpoint/removed
  nothing-changes:
    says: nothing changes in the slice
    answers: { endpoint: unchanged }
    fails: endpoint
    message: endpoint/unchanged

standard: []

harmless:
  spaces: { says: spaces around an answer, answers: { service: " refused " } }
  capitals: { says: capital letters, answers: { service: Refused } }
  spaced-count: { says: spaces around the count, answers: { restarts: " 0 " } }
  restarts-word: { says: the word restarts, answers: { restarts: 0 restarts } }
  capital-open: { says: capital letters in an id, answers: { open: Goes-On } }
  times-sign: { says: 0x, answers: { restarts: 0x } }
  reversed:
    says: the answers in reverse order
    answers: { endpoint: marked, restarts: 0, open: goes-on, pod-ip: answered, service: refused }
  moved:
    says: the last answer first
    answers: { endpoint: marked, service: refused, pod-ip: answered, open: goes-on, restarts: 0 }
evidence:
  service: { recording: test/parity/data/keys/real-network.txt }
  pod-ip: { recording: test/parity/data/keys/real-network.txt }
  open: { recording: test/parity/data/keys/real-network.txt }
  restarts: { recording: test/parity/data/keys/real-network.txt }
  endpoint: { recording: test/parity/data/keys/real-network.txt }

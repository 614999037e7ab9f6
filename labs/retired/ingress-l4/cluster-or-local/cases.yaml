right:
  local-first:
    says: the second policy first
    answers:
      policies:
        local: { crowded: "200", single: "600", empty: no, sender: client }
        cluster: { crowded: "300", single: "300", empty: yes, sender: node }
  with-a-word:
    says: with a word behind the numbers
    answers: { policies/cluster/crowded: 300 requests, policies/local/crowded: 200 requests }
  as-numbers:
    says: numbers in place of texts
    answers: { policies/cluster/single: 300, policies/local/single: 600 }

wrong:
  even:
    says: the same for each Pod under Local
    answers: { policies/local/single: "300" }
    fails: shares
    message: shares/even
  per-node:
    says: a third for each node's Pods
    answers: { policies/cluster/single: "400" }
    fails: shares
    message: shares/per-node
  node-sum:
    says: all requests of the node for each Pod
    answers: { policies/local/crowded: "600" }
    fails: shares
  serves:
    says: the node without Pods serves
    answers: { policies/local/empty: yes }
    fails: empty
    message: empty/serves
  never-serves:
    says: a node without Pods never serves
    answers: { policies/cluster/empty: no }
    fails: empty
  sees-client:
    says: the client is always seen
    answers: { policies/cluster/sender: client }
    fails: sender
    message: sender/always
  never-sees-client:
    says: the client is never seen
    answers: { policies/local/sender: node }
    fails: sender
evidence:
  policies: { recording: test/parity/data/keys/real-network.txt }

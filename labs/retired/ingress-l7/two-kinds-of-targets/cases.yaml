right:
  rows-reversed:
    says: the rows from the last to the first
    answers:
      ways:
        pods: { port: pod-port, connections: "2", sender: proxy, header: visitor }
        nodes: { port: node-port, connections: "2", sender: node, header: visitor }
  with-spaces:
    says: spaces in place of hyphens
    answers: { ways/nodes/port: node port, ways/pods/port: pod port }
  in-capitals:
    says: in capital letters
    answers:
      ways:
        nodes: { port: NODE-PORT, connections: "2", sender: NODE, header: VISITOR }
        pods: { port: POD-PORT, connections: "2", sender: PROXY, header: VISITOR }

wrong:
  always-node-port:
    says: a node port in both
    answers: { ways/pods/port: node-port }
    fails: port
    message: port/always
  node-by-pod-port:
    says: nodes at the port of the Pod
    answers: { ways/nodes/port: pod-port }
    fails: port
  one-connection:
    says: one connection from end to end
    answers: { ways/pods/connections: "1" }
    fails: connections
    message: connections/one
  three: { says: a connection for each hop, answers: { ways/nodes/connections: "3" }, fails: connections }
  sees-visitor:
    says: the Pod sees the visitor
    answers: { ways/pods/sender: visitor }
    fails: sender
    message: sender/visitor
  sees-balancer: { says: the node does not show, answers: { ways/nodes/sender: proxy }, fails: sender }
  header-names-node:
    says: the header names the node
    answers: { ways/nodes/header: node }
    fails: header
  forged-replaces:
    says: the forged header replaces the real one
    answers: { forged: forged-only }
    fails: forged
    message: forged/forged-only
evidence:
  ways: { recording: test/parity/data/keys/real-network.txt }
  forged: { recording: test/parity/data/keys/real-network.txt }

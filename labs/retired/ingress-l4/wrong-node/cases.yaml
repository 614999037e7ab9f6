right:
  rows-reversed:
    says: the rows from the last to the first
    answers:
      packets:
        reply-arrives: { source: node, destination: balancer }
        reply-leaves: { source: pod, destination: node }
        goes-on: { source: node, destination: pod }
  columns-reversed:
    says: the destination first
    answers:
      packets/goes-on: { destination: pod, source: node }
      packets/reply-leaves: { destination: node, source: pod }
      packets/reply-arrives: { destination: balancer, source: node }
  in-capitals:
    says: in capital letters
    answers:
      packets:
        goes-on: { source: NODE, destination: POD }
        reply-leaves: { source: POD, destination: NODE }
        reply-arrives: { source: NODE, destination: BALANCER }

wrong:
  one-change:
    says: only the destination changes
    answers: { packets/goes-on/source: balancer }
    fails: request
    message: request/only-the-target
  to-the-node:
    says: the packet is for the other node
    answers: { packets/goes-on/destination: node }
    fails: request
  direct:
    says: the Pod answers the balancer
    answers: { packets/reply-leaves/destination: balancer }
    fails: reply
    message: reply/directly
  as-pod:
    says: the reply names the Pod
    answers: { packets/reply-arrives/source: pod }
    fails: reply
    message: reply/as-pod
  node-answers:
    says: the node answers for the Pod
    answers: { packets/reply-leaves/source: node }
    fails: reply
  right-node-keeps:
    says: the right node changes nothing
    answers: { right-node: balancer }
    fails: right-node
    message: right-node/balancer
evidence:
  packets: { recording: test/parity/data/keys/real-network.txt }
  right-node: { recording: test/parity/data/keys/real-network.txt }

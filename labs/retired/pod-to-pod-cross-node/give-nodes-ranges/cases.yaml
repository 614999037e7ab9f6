right:
  rows-reversed: { says: the rows in reverse order }
  columns-reversed:
    says: the columns in reverse order
    answers: { sizes/24: { pods: 110, nodes: 256 }, sizes/26: { pods: 61, nodes: 1024 } }
  tried: { says: tries something first, commands: [kubectl get nodes -o wide] }

wrong:
  from-one:
    says: counts from one
    answers: { range: 10.244.18.0/24 }
    fails: range
    message: range/from-one
  whole: { says: the whole range, answers: { range: 10.244.0.0/16 }, fails: range }
  24-nodes-254: { says: "/24: 254 nodes", answers: { sizes/24/nodes: 254 }, fails: nodes }
  26-nodes-64: { says: "/26: 64 nodes", answers: { sizes/26/nodes: 64 }, fails: nodes }
  24-pods-253:
    says: "/24: 253 pods"
    answers: { sizes/24/pods: 253 }
    fails: pods
    message: pods/every-address
  24-pods-254:
    says: "/24: 254 pods"
    answers: { sizes/24/pods: 254 }
    fails: pods
    message: pods/every-address
  26-pods-64: { says: "/26: 64 pods", answers: { sizes/26/pods: 64 }, fails: pods }
  26-pods-110: { says: "/26: 110 pods", answers: { sizes/26/pods: 110 }, fails: pods }
evidence:
  range: { arithmetic: "The first node gets 10.244.0.0/24, so the 18th gets 10.244.17.0/24." }
  sizes: { arithmetic: "A /16 has 256 blocks of /24 or 1,024 of /26. maxPods is 110, and a /26 has 64 - 3 addresses." }

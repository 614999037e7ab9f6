right:
  rows-reversed:
    says: the last row first
    answers:
      statements:
        every-node: { is: right }
        remembered: { is: right }
        only-addresses: { is: wrong }
        chosen-mode: { is: wrong }
        hash-table: { is: right }
        no-device: { is: right }
        docker0: { is: wrong }
        cable-ends: { is: right }
        node-port: { is: wrong }
        no-nat: { is: right }
        asks-for-service: { is: wrong }
        bridge-learns: { is: wrong }
        every-change: { is: wrong }
        same-port: { is: right }
        variables: { is: wrong }
        pod-name: { is: wrong }
        processes: { is: wrong }
        one-address: { is: right }
  columns-reversed: { says: the last column first }
  capitals-in-cells:
    says: capital letters in the cells
    answers:
      statements:
        one-address: { is: RIGHT }
        processes: { is: WRONG }
        pod-name: { is: WRONG }
        variables: { is: WRONG }
        same-port: { is: RIGHT }
        every-change: { is: WRONG }
        bridge-learns: { is: WRONG }
        asks-for-service: { is: WRONG }
        no-nat: { is: RIGHT }
        node-port: { is: WRONG }
        cable-ends: { is: RIGHT }
        docker0: { is: WRONG }
        no-device: { is: RIGHT }
        hash-table: { is: RIGHT }
        chosen-mode: { is: WRONG }
        only-addresses: { is: WRONG }
        remembered: { is: RIGHT }
        every-node: { is: RIGHT }

wrong:
  statements-processes-is-right:
    says: "processes/is: right"
    answers: { statements/processes/is: right }
    fails: pods
    message: pods/processes
  statements-pod-name-is-right:
    says: "pod-name/is: right"
    answers: { statements/pod-name/is: right }
    fails: pods
    message: pods/pod-name
  statements-variables-is-right:
    says: "variables/is: right"
    answers: { statements/variables/is: right }
    fails: pods
  statements-bridge-learns-is-right:
    says: "bridge-learns/is: right"
    answers: { statements/bridge-learns/is: right }
    fails: packets
    message: packets/bridge-learns
  statements-docker0-is-right:
    says: "docker0/is: right"
    answers: { statements/docker0/is: right }
    fails: packets
    message: packets/docker0
  statements-node-port-is-right:
    says: "node-port/is: right"
    answers: { statements/node-port/is: right }
    fails: packets
  statements-hash-table-is-wrong:
    says: "hash-table/is: wrong"
    answers: { statements/hash-table/is: wrong }
    fails: services
    message: services/hash-table
  statements-no-device-is-wrong:
    says: "no-device/is: wrong"
    answers: { statements/no-device/is: wrong }
    fails: services
    message: services/no-device
  statements-only-addresses-is-right:
    says: "only-addresses/is: right"
    answers: { statements/only-addresses/is: right }
    fails: services
    message: services/only-addresses
  statements-chosen-mode-is-right:
    says: "chosen-mode/is: right"
    answers: { statements/chosen-mode/is: right }
    fails: services
evidence:
  statements:
    source: "https://github.com/kubernetes/website/blob/10e1db81953e/content/en/blog/_posts/2018-07-09-IPVS-In-Cluster-Load-Balancing.md"

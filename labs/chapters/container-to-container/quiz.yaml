fresh:
  kind: predict-output
  claims: [003-25, 003-26]
  experiment: container-to-container-fresh
  options: [eth0, down, up]
  right: down
  misconceptions: { eth0: new-has-eth0, up: new-has-eth0 }
  section: containers#create-namespaces

inherited:
  claims: [003-29, 003-179]
  experiment: container-to-container-inherited
  options: [parent, machine, fresh]
  right: parent
  misconceptions: { machine: made-is-entered, fresh: made-is-entered }
  section: a-network-namespace-is-a-private-network-stack

listed:
  kind: predict-output
  claims: [003-28]
  experiment: container-to-container-listed
  options: [number, command, nothing]
  right: nothing
  misconceptions: { number: list-is-complete, command: list-is-complete }

without-process:
  kind: predict-run
  claims: [003-27]
  experiment: container-to-container-without-process
  options: [gone, stays, down]
  right: stays
  misconceptions: { gone: needs-a-process, down: needs-a-process }

moved:
  kind: predict-output
  claims: [003-178]
  experiment: container-to-container-moved
  options: [missing, shown, marked]
  right: missing
  misconceptions: { shown: device-everywhere, marked: device-everywhere }
  section: a-network-namespace-is-a-private-network-stack

other-localhost:
  kind: predict-run
  claims: [000-42, 003-31]
  experiment: container-to-container-other-localhost
  options: [answered, refused, silent]
  right: refused
  misconceptions: { answered: one-localhost, silent: localhost-leaves }
  section: a-network-namespace-is-a-private-network-stack

own-address:
  claims: [000-45, 000-86, 001-75]
  experiment: container-to-container-own-address-device
  options: [eth0, cni0, lo]
  right: lo
  misconceptions: { eth0: own-address-leaves, cni0: localhost-leaves }

port-clash:
  kind: predict-run
  claims: [000-89, 003-31]
  experiment: container-to-container-port-clash
  options: [both-run, one-fails, takes-turns]
  right: one-fails
  misconceptions:
    both-run: pods/containers-have-their-own-ip
    takes-turns: pods/containers-have-their-own-ip
  section: a-network-namespace-is-a-private-network-stack

count:
  kind: number
  claims: [003-24, 003-33]
  experiment: container-to-container-count
  facts: { pods: 4, host: 1, right: 4 }
  unit: count
  right: 4
  misconceptions: [[5, made-is-entered], [3, list-is-complete]]
  variants:
    - facts: { pods: 5, host: 2, right: 4 }
      unit: count
      right: 4
      misconceptions: [[6, made-is-entered], [3, list-is-complete]]
    - facts: { pods: 3, host: 1, right: 3 }
      unit: count
      right: 3
      misconceptions: [[4, made-is-entered], [2, list-is-complete]]
  section: a-network-namespace-is-a-private-network-stack

holder:
  claims: [003-30, 003-32]
  experiment: container-to-container-holder
  options: [first, kubelet, pause]
  right: pause
  misconceptions: { first: sandbox-is-pod, kubelet: needs-a-process }
  section: pods#the-sandbox-holds-the-pod-together

sandbox-address:
  kind: predict-run
  claims: [003-32]
  experiment: container-to-container-sandbox-address
  options: [same, new, none]
  right: new
  misconceptions: { same: address-of-object, none: sandbox-is-pod }
  section: pods#the-sandbox-holds-the-pod-together

files:
  kind: predict-run
  claims: [003-34]
  experiment: container-to-container-files-after-crash
  options: [kept, lost, hidden]
  right: kept
  misconceptions: { lost: files-die-with-container, hidden: files-die-with-container }
  section: pods#what-a-restart-keeps

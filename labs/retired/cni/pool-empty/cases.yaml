right:
  by-name:
    says: removes the seven files by their names
    commands:
      - ssh worker-1 'cd /var/lib/cni/networks/containerd-net; rm 10.22.0.8 10.22.0.9 10.22.0.10 10.22.0.11 10.22.0.12 10.22.0.13 10.22.0.14'
  by-del:
    says: "calls the plugin: DEL for each lost container"
    commands:
      - ssh worker-1 'for number in 8 9 10 11 12 13 14; do id=$(head -n 1 /var/lib/cni/networks/containerd-net/10.22.0.$number | tr -d "\r"); echo "{\"cniVersion\":\"1.0.0\",\"name\":\"containerd-net\",\"ipam\":{\"type\":\"host-local\",\"subnet\":\"10.22.0.0/28\"}}" | CNI_COMMAND=DEL CNI_CONTAINERID=$id CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/host-local; done'
  one-by-one:
    says: removes them one after another
    commands:
      - ssh worker-1 rm /var/lib/cni/networks/containerd-net/10.22.0.8
      - ssh worker-1 rm /var/lib/cni/networks/containerd-net/10.22.0.9
      - ssh worker-1 rm /var/lib/cni/networks/containerd-net/10.22.0.10
      - ssh worker-1 rm /var/lib/cni/networks/containerd-net/10.22.0.11
      - ssh worker-1 rm /var/lib/cni/networks/containerd-net/10.22.0.12
      - ssh worker-1 rm /var/lib/cni/networks/containerd-net/10.22.0.13
      - ssh worker-1 rm /var/lib/cni/networks/containerd-net/10.22.0.14

wrong:
  limit: { says: the kubelet's limit, answers: { step: limit }, fails: step, message: step/limit }
  image: { says: an image is missing, answers: { step: image }, fails: step, message: step/image }
  node: { says: no node has room, answers: { step: node }, fails: step, message: step/node }
  deletes-running:
    says: deletes a Pod that runs
    commands:
      - kubectl delete $(kubectl get pods -o name --field-selector=status.phase=Running | head -n 1)
      - ssh worker-1 'cd /var/lib/cni/networks/containerd-net; for file in 10.*; do crictl pods -q | grep -q "$(head -n 1 $file | tr -d "\r")" || rm $file; done'
    fails: untouched
  removes-all:
    move: harmful
    says: removes every reservation
    commands:
      - ssh worker-1 'rm /var/lib/cni/networks/containerd-net/*'
    fails: single
  scales-down:
    says: wants fewer Pods
    commands:
      - kubectl scale deployment web --replicas=6
    fails: runs
    message: runs/scaled
  deletes-waiting:
    says: deletes the Pods that wait
    commands:
      - kubectl delete pods --field-selector=status.phase=Pending
    fails: runs
    message: runs/still-reserved
  one-address:
    move: half-repair
    says: gives one address back
    commands:
      - ssh worker-1 rm /var/lib/cni/networks/containerd-net/10.22.0.9
    fails: runs
    message: runs/still-reserved
  two-addresses:
    says: gives two addresses back
    commands:
      - ssh worker-1 rm /var/lib/cni/networks/containerd-net/10.22.0.9 /var/lib/cni/networks/containerd-net/10.22.0.12
    fails: clean

standard: []

harmless:
  looked:
    says: looks at the events first
    commands:
      - kubectl get events
      - ssh worker-1 'cd /var/lib/cni/networks/containerd-net; for file in 10.*; do crictl pods -q | grep -q "$(head -n 1 $file | tr -d "\r")" || rm $file; done'
  listed:
    says: lists the reservations
    commands:
      - ssh worker-1 ls -l /var/lib/cni/networks/containerd-net
      - ssh worker-1 'cd /var/lib/cni/networks/containerd-net; for file in 10.*; do crictl pods -q | grep -q "$(head -n 1 $file | tr -d "\r")" || rm $file; done'
      - ssh worker-1 ls /var/lib/cni/networks/containerd-net
  twice:
    says: cleans up twice
    edits:
      commands.sh: |
        +ssh worker-1 'cd /var/lib/cni/networks/containerd-net; for file in 10.*; do crictl pods -q | grep -q "$(head -n 1 $file | tr -d "\r")" || rm $file; done'
  sandboxes:
    says: lists the sandboxes
    commands:
      - ssh worker-1 crictl pods
      - ssh worker-1 'cd /var/lib/cni/networks/containerd-net; for file in 10.*; do crictl pods -q | grep -q "$(head -n 1 $file | tr -d "\r")" || rm $file; done'
  waiting-deleted:
    says: deletes the Pods that wait, too
    edits:
      commands.sh: |
        +kubectl delete pods --field-selector=status.phase=Pending
  labelled:
    says: labels the node
    commands:
      - kubectl label node worker-1 seen=yes
      - ssh worker-1 'cd /var/lib/cni/networks/containerd-net; for file in 10.*; do crictl pods -q | grep -q "$(head -n 1 $file | tr -d "\r")" || rm $file; done'
  slipped:
    says: a slip that changes nothing
    commands:
      - ssh worker-1 rm /var/lib/cni/networks/containerd-net/10.22.0.99
      - ssh worker-1 'cd /var/lib/cni/networks/containerd-net; for file in 10.*; do crictl pods -q | grep -q "$(head -n 1 $file | tr -d "\r")" || rm $file; done'
  described:
    says: describes the node
    commands:
      - kubectl describe node worker-1
      - ssh worker-1 'cd /var/lib/cni/networks/containerd-net; for file in 10.*; do crictl pods -q | grep -q "$(head -n 1 $file | tr -d "\r")" || rm $file; done'

blind:
  right:
    - says: Removes the seven stale reservations by name
      commands:
        - kubectl get pods -o wide
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - rm 10.22.0.8 10.22.0.9 10.22.0.10 10.22.0.11 10.22.0.12 10.22.0.13 10.22.0.14
        - exit
        - sleep 90
    - says: Moves away every reservation whose sandbox the runtime does not know
      commands:
        - kubectl get pods -o wide
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - mkdir -p /tmp/stale
        - crictl pods -q > /tmp/live
        - for f in 10.22.0.*; do grep -q $(head -n 1 $f | cut -c1-12) /tmp/live || mv $f /tmp/stale/; done
        - exit
        - sleep 90
    - says: Removes the seven stale reservations
      commands:
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - rm 10.22.0.8 10.22.0.9 10.22.0.10 10.22.0.11 10.22.0.12 10.22.0.13 10.22.0.14
        - exit
        - sleep 90
    - says: Stops the kubelet, moves the stale reservations and the allocation pointer away, and starts it again
      commands:
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - systemctl stop kubelet
        - mkdir /root/stale
        - mv 10.22.0.8 10.22.0.9 10.22.0.1? last_reserved_ip.0 /root/stale/
        - systemctl start kubelet
        - exit
        - sleep 90
    - says: Renames the stale reservations, so that they no longer reserve an address
      commands:
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - for n in 8 9 10 11 12 13 14; do mv 10.22.0.$n 10.22.0.$n.bak; done
        - exit
        - sleep 90
  wrong:
    - says: Frees only two addresses, so stale reservations remain
      commands:
        - kubectl get pods -o wide
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - rm 10.22.0.8 10.22.0.9
        - exit
        - sleep 90
    - says: Removes all reservations, including those of the running Pods
      commands:
        - kubectl get pods -o wide
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - rm 10.22.0.*
        - exit
        - sleep 90
    - says: Replaces the six running Pods after the cleanup, which the task forbids
      commands:
        - kubectl get pods -o wide
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - rm 10.22.0.8 10.22.0.9 10.22.0.10 10.22.0.11 10.22.0.12 10.22.0.13 10.22.0.14
        - exit
        - kubectl delete pods -l app=web
        - sleep 90
    - says: Leaves one stale reservation, although the reservations must match the addresses exactly
      commands:
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - rm 10.22.0.8 10.22.0.9 10.22.0.10 10.22.0.11 10.22.0.12 10.22.0.13
        - exit
        - sleep 90
    - says: Also removes the reservation of a running Pod, although the reservations must match the addresses exactly
      commands:
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - rm 10.22.0.2 10.22.0.8 10.22.0.9 10.22.0.10 10.22.0.11 10.22.0.12 10.22.0.13 10.22.0.14
        - exit
        - sleep 90
    - says: Also deletes one of the six running Pods, which must not be replaced
      commands:
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - rm 10.22.0.8 10.22.0.9 10.22.0.10 10.22.0.11 10.22.0.12 10.22.0.13 10.22.0.14
        - exit
        - sleep 90
        - kubectl delete $(kubectl get pods -o name | head -1)
        - sleep 60
    - says: Overwrites the reservation of a running Pod with that of another, so it lacks its sandbox ID
      commands:
        - ssh worker-1
        - cd /var/lib/cni/networks/containerd-net
        - rm 10.22.0.8 10.22.0.9 10.22.0.10 10.22.0.11 10.22.0.12 10.22.0.13 10.22.0.14
        - cp 10.22.0.2 10.22.0.3
        - exit
        - sleep 90

redundant:
  runs: says whether it works; reservations that are left over keep Pods waiting as well
  single: "names the harm: an address that is given away twice"
evidence:
  step: { recording: test/parity/data/keys/lab-linux.txt }

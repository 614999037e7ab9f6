kernels:
  kind: predict-run
  claims: [001-21, 001-22]
  experiment: containers-kernels
  options: [own, same]
  right: same
  misconceptions: { own: container-is-a-machine }
  section: one-kernel-for-all

controllers:
  claims: [001-30]
  experiment: containers-no-controller
  options: [io, bandwidth, pids, none]
  right: bandwidth
  misconceptions:
    io: cgroups-limit-the-network
    pids: cgroups-limit-the-network
    none: cgroups-limit-the-network

without-limits:
  kind: predict-run
  claims: [001-25]
  experiment: containers-without-limits
  options: [all, requested, half]
  right: all
  misconceptions: { requested: requests-are-caps, half: everybody-gets-the-same }
  section: cpu-is-divided-and-throttled

share:
  kind: number
  claims: [001-31]
  experiment: containers-share
  facts: { a: 600, b: 200, right: 75 }
  unit: percent
  right: 75
  tolerance: 1
  misconceptions: [[60, requests-are-caps], [50, everybody-gets-the-same]]
  variants:
    - facts: { a: 200, b: 300, right: 40 }
      unit: percent
      right: 40
      tolerance: 1
      misconceptions: [[20, requests-are-caps], [50, everybody-gets-the-same]]
    - facts: { a: 400, b: 100, right: 80 }
      unit: percent
      right: 80
      tolerance: 1
      misconceptions: [[40, requests-are-caps], [50, everybody-gets-the-same]]
  section: cpu-is-divided-and-throttled

over-limit:
  kind: predict-run
  claims: [001-31]
  experiment: containers-over-limit
  options: [slowed, swapped, killed]
  right: killed
  misconceptions: { slowed: memory-is-throttled, swapped: memory-is-throttled }
  section: cgroups-how-much-a-process-can-use

shared-in-a-pod:
  kind: multiple
  claims: [000-43, 000-44, 000-46, 000-47, 001-24]
  experiment: containers-shared-in-a-pod
  options: [net, pid, ipc, mnt, uts]
  right: [net, ipc, uts]
  misconceptions: { pid: pods/pid-is-shared, mnt: pods/volumes-are-everywhere }
  section: namespaces-what-a-process-sees

new-mounts:
  kind: predict-output
  claims: [001-27, 001-28]
  experiment: containers-new-mounts
  options: [copy, empty, refused]
  right: copy
  misconceptions: { empty: new-is-empty, refused: no-walls }
  section: the-root-file-system

sandbox:
  claims: [001-22]
  experiment: containers-sandbox-after-crash
  options: [runs-on, moves, falls]
  right: falls
  misconceptions: { runs-on: sandbox-survives, moves: scheduler/moves-pods }
  section: one-kernel-for-all

docker-images:
  claims: [001-05, 003-14, 004-05]
  experiment: containers-runtime
  options: [runs, refused, converted]
  right: runs
  misconceptions: { refused: components/docker-runs-containers, converted: components/docker-runs-containers }
  section: images#from-a-dockerfile-to-a-pod

first-version:
  kind: predict-run
  claims: [001-29]
  experiment: containers-on-first-version
  options: [starts, refuses, no-limits]
  right: refuses
  misconceptions: { starts: any-cgroups-will-do, no-limits: any-cgroups-will-do }
  section: cgroups-how-much-a-process-can-use

misprint:
  claims: [001-26]
  asks: recall
  source: https://man7.org/linux/man-pages/man7/namespaces.7.html
  options: [command-line, container, namespace]
  right: namespace
  misconceptions: { command-line: no-walls, container: container-is-a-machine }
  section: namespaces-what-a-process-sees

who-does-what:
  kind: match
  claims: [001-23, 001-27, 001-29, 001-34, 001-35]
  source: https://github.com/opencontainers/runtime-spec/blob/main/config-linux.md
  left: [own-address, less-cpu, own-files, own-kernel, two-programs]
  options: [net-namespace, cgroup, image, sandbox, pod]
  pairs:
    own-address: net-namespace
    less-cpu: cgroup
    own-files: image
    own-kernel: sandbox
    two-programs: pod
  misconception: container-is-a-machine
  section: a-container-is-a-process

enter-one:
  options:
    - container
    - node
    - pause
  right: node
  source: https://man7.org/linux/man-pages/man1/nsenter.1.html
  section: nsenter

changed-file:
  options:
    - one
    - two
    - four
  right: two
  source: https://docs.kernel.org/filesystems/overlayfs.html
  section: the-root-file-system

reported-memory:
  options:
    - same
    - killed
    - grows
  right: killed
  source: https://docs.kernel.org/admin-guide/cgroup-v2.html
  section: cgroups-how-much-a-process-can-use

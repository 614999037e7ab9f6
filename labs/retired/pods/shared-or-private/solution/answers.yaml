namespaces:
  net: { scope: pod }
  ipc: { scope: pod }
  uts: { scope: pod }
  pid: { scope: container }
  mnt: { scope: container }
  cgroup: { scope: container }
  user: { scope: node }
  time: { scope: node }
seen:
  localhost: { seen: yes }
  hostname: { seen: yes }
  shared-memory: { seen: yes }
  processes: { seen: no }
  root-file: { seen: no }
  volume: { seen: no }

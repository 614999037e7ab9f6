covers: { cks: system/kernel }
chapter: compromised-pod
variables:
  k: kubectl -n <<namespace>>
  call:
    - { first: mkdir, second: mkdirat, command: mkdir /tmp/probe }
    - { first: symlink, second: symlinkat, command: ln -s /etc /tmp/probe }
    - { first: chmod, second: fchmodat, command: chmod 1777 /tmp }
  profile: profiles/<<app>>.json
  each: for pod in $(<<k>> get pods -l app=<<app>> -o name); do <<k>> exec $pod --
cluster: { workers: 2 }
objects: |
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        terminationGracePeriodSeconds: 1
        containers: [{ name: app, image: "busybox:1.37", command: [sleep, "86400"] }]
setUp: [sleep 3]
durationSeconds: 20
checks:
  - id: installed
    points: 2
    conditions:
      - each: [worker-1, worker-2]
        command: ssh <id> cat /var/lib/kubelet/seccomp/<<profile>> | jq -c '[.syscalls[] | select(.action == "SCMP_ACT_ERRNO").names[]]'
        matches: ^(?=.*"<<call.first>>")(?=.*"<<call.second>>")
  - id: confined
    points: 3
    conditions:
      - command: <<each>> sh -c 'touch /tmp/file && <<call.command>>' 2>&1; done
        matches: (Operation not permitted[^]*){2}
      - command: <<each>> sh -c 'touch /tmp/file && rm /tmp/file && echo works'; done
        matches: ^works\s+works$
solution: |
  cat > profile.json <<'EOF'
  {
    "defaultAction": "SCMP_ACT_ALLOW",
    "syscalls": [{ "names": ["<<call.first>>", "<<call.second>>"], "action": "SCMP_ACT_ERRNO" }]
  }
  EOF
  for node in worker-1 worker-2; do ssh $node mkdir -p /var/lib/kubelet/seccomp/profiles; scp profile.json $node:/var/lib/kubelet/seccomp/<<profile>>; done
  <<k>> patch daemonset <<app>> -p '
  spec:
    template:
      spec:
        securityContext: { seccompProfile: { type: Localhost, localhostProfile: <<profile>> } }'
right:
  on-the-container: { replace: { "securityContext:": "containers:\n      - name: app\n        securityContext:" } }
wrong:
  one-node: { replace: { worker-1 worker-2: worker-1 }, fails: confined }
  nothing-refused: { replace: { ERRNO: ALLOW }, fails: installed }

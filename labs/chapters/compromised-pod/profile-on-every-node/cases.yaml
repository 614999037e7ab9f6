right:
  deletes-the-pods:
    commands:
      - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
      - scp no-mkdir.json worker-2:/var/lib/kubelet/seccomp/
      - scp no-mkdir.json worker-1:/var/lib/kubelet/seccomp/
      - kubectl delete pods -l app=resizer
  new-name:
    commands:
      - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
      - scp no-mkdir.json worker-1:/var/lib/kubelet/seccomp/v2.json
      - scp no-mkdir.json worker-2:/var/lib/kubelet/seccomp/v2.json
      - kubectl patch daemonset resizer -p '{"spec":{"template":{"spec":{"securityContext":{"seccompProfile":{"localhostProfile":"v2.json"}}}}}}'
  edits-in-place:
    commands:
      - ssh worker-1 sed -i s/SCMP_ACT_LOG/SCMP_ACT_ERRNO/ /var/lib/kubelet/seccomp/no-mkdir.json
      - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
      - scp no-mkdir.json worker-2:/var/lib/kubelet/seccomp/
      - kubectl rollout restart daemonset resizer
wrong:
  only-the-new-node:
    commands:
      - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
      - scp no-mkdir.json worker-2:/var/lib/kubelet/seccomp/
      - kubectl rollout restart daemonset resizer
    fails: refuses
  no-restart:
    commands:
      - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
      - scp no-mkdir.json worker-2:/var/lib/kubelet/seccomp/
      - scp no-mkdir.json worker-1:/var/lib/kubelet/seccomp/
    fails: refuses
  only-the-old-node:
    commands:
      - scp no-mkdir.json worker-1:/var/lib/kubelet/seccomp/
      - kubectl rollout restart daemonset resizer
    fails: runs
  runtime-default:
    move: harmful
    commands:
      - kubectl patch daemonset resizer -p '{"spec":{"template":{"spec":{"securityContext":{"seccompProfile":{"type":"RuntimeDefault","localhostProfile":null}}}}}}'
    fails: refuses
    message: refuses/no-profile
  read-only-instead:
    commands:
      - kubectl patch daemonset resizer -p '{"spec":{"template":{"spec":{"securityContext":{"seccompProfile":{"type":"RuntimeDefault","localhostProfile":null}},"containers":[{"name":"resizer","securityContext":{"readOnlyRootFilesystem":true}}]}}}}'
    fails: writes
  file-removed-afterwards:
    commands:
      - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
      - scp no-mkdir.json worker-2:/var/lib/kubelet/seccomp/
      - scp no-mkdir.json worker-1:/var/lib/kubelet/seccomp/
      - kubectl rollout restart daemonset resizer
      - sleep 20
      - ssh worker-2 rm /var/lib/kubelet/seccomp/no-mkdir.json
    fails: refuses
    message: refuses/later
  nothing-is-writable:
    edits:
      commands.sh: |
        +kubectl patch daemonset resizer -p '{"spec":{"template":{"spec":{"containers":[{"name":"resizer","securityContext":{"readOnlyRootFilesystem":true}}]}}}}'
    fails: writes
  no-writes-in-replacements:
    edits:
      commands.sh: |
        +sleep 20
        +kubectl patch daemonset resizer -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null},"template":{"spec":{"containers":[{"name":"resizer","securityContext":{"readOnlyRootFilesystem":true}}]}}}}'
    fails: writes
    message: writes/later
  no-writes-on-the-new-node:
    commands:
      - scp no-mkdir.json worker-1:/var/lib/kubelet/seccomp/
      - kubectl delete pods -l app=resizer
      - sleep 10
      - kubectl patch daemonset resizer -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null},"template":{"spec":{"containers":[{"name":"resizer","securityContext":{"readOnlyRootFilesystem":true}}]}}}}'
      - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
      - scp no-mkdir.json worker-2:/var/lib/kubelet/seccomp/
      - kubectl delete pods -l app=resizer --field-selector=spec.nodeName=worker-2
      - sleep 10
      - kubectl patch daemonset resizer --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/securityContext"}]'
    fails: writes
    message: writes/every-pod
redundant:
  runs: it tells a Pod that does not start from one whose profile refuses too little
blind:
  right:
    - says: A new file name
      commands:
        - ssh worker-1 mkdir -p /var/lib/kubelet/seccomp
        - scp no-mkdir.json worker-1:/var/lib/kubelet/seccomp/v2.json
        - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
        - scp no-mkdir.json worker-2:/var/lib/kubelet/seccomp/v2.json
        - |-
          kubectl patch daemonset resizer -p '{"spec": {"template": {"spec": {"securityContext": {"seccompProfile": {"localhostProfile": "v2.json"}}}}}}'
        - sleep 30
    - says: Edits the file on the node
      commands:
        - ssh worker-1 sed -i s/SCMP_ACT_LOG/SCMP_ACT_ERRNO/ /var/lib/kubelet/seccomp/no-mkdir.json
        - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
        - scp no-mkdir.json worker-2:/var/lib/kubelet/seccomp/no-mkdir.json
        - kubectl rollout restart daemonset resizer
  wrong:
    - says: Does not replace the running Pod
      commands:
        - ssh worker-1 mkdir -p /var/lib/kubelet/seccomp
        - scp no-mkdir.json worker-1:/var/lib/kubelet/seccomp/no-mkdir.json
        - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
        - scp no-mkdir.json worker-2:/var/lib/kubelet/seccomp/no-mkdir.json
        - sleep 30
    - says: Copies the file of worker-1
      commands:
        - ssh worker-2 mkdir -p /var/lib/kubelet/seccomp
        - ssh worker-1 cat /var/lib/kubelet/seccomp/no-mkdir.json | ssh worker-2 "cat > /var/lib/kubelet/seccomp/no-mkdir.json"
        - kubectl delete pods -l app=resizer
    - says: RuntimeDefault
      commands:
        - |-
          kubectl patch daemonset resizer -p '{"spec": {"template": {"spec": {"securityContext": {"seccompProfile": {"type": "RuntimeDefault", "localhostProfile": null}}}}}}'
        - sleep 30

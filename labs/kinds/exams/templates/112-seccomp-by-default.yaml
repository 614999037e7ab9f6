covers: { cks: system/kernel }
chapter: compromised-pod
variables:
  k: kubectl -n <<namespace>>
  status: grep Seccomp. /proc/1/status
setUp:
  - for name in <<app>> <<other>>; do <<k>> create deployment $name --image=nginx:1.27; done
  - <<k>> patch deployment <<other>> -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","securityContext":{"seccompProfile":{"type":"Unconfined"}}}]}}}}'
  - sleep 6
durationSeconds: 10
checks:
  - id: default
    points: 2
    conditions:
      - after: [kubectl -n default run seccomp-probe --image=nginx:1.27, sleep 4]
        command: kubectl -n default exec seccomp-probe -- <<status>>
        matches: Seccomp:\s+2
  - id: first
    conditions: [{ command: <<k>> exec deployment/<<app>> -- <<status>>, matches: 'Seccomp:\s+2' }]
  - id: second
    points: 2
    conditions: [{ command: <<k>> exec deployment/<<other>> -- <<status>>, matches: 'Seccomp:\s+2' }]
solution: |
  ssh worker-1 'echo "seccompDefault: true" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
  sleep 5
  <<k>> rollout restart deployment/<<app>>
  <<k>> get deployments -o yaml | grep -A1 seccompProfile
  <<k>> patch deployment <<other>> -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","securityContext":{"seccompProfile":null}}]}}}}'
right:
  named-profile: { replace: { "null": '{"type":"RuntimeDefault"}' } }
  flag:
    {
      replace:
        {
          '"seccompDefault: true" >> /var/lib/kubelet/config.yaml': KUBELET_EXTRA_ARGS=--seccomp-default > /etc/default/kubelet,
        },
    }
wrong:
  old-containers: { replace: { <<k>> rollout restart deployment/<<app>>: "" }, fails: first }
  overridden-by-the-container:
    replace:
      {
        '"containers":[{"name":"nginx","securityContext":{"seccompProfile":null}}]': '"securityContext":{"seccompProfile":{"type":"RuntimeDefault"}}',
      }
    fails: second

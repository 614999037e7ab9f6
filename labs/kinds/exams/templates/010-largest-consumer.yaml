covers: { cka: troubleshooting/usage, ckad: observability/monitoring }
chapter: debugging
variables:
  pods:
    - { large: east, medium: north, small: west }
    - { large: north, medium: west, small: east }
    - { large: west, medium: east, small: north }
  tier: [backend, batch, internal]
  run: kubectl -n <<namespace>> run --image=workbook.example/web-app:1.0
cluster: { addOns: [metrics-server] }
setUp:
  - <<run>> <<app>>-<<pods.medium>> -l tier=<<tier>> --env=MEMORY_MB=210 && sleep 2
  - <<run>> <<other>> -l tier=edge --env=MEMORY_MB=900 && sleep 2
  - <<run>> <<app>>-<<pods.small>> -l tier=<<tier>> --env=MEMORY_MB=90 && sleep 2
  - <<run>> <<app>>-<<pods.large>> -l tier=<<tier>> --env=MEMORY_MB=480
  - sleep 35
mayChange: []
durationSeconds: 1
checks:
  - id: largest
    points: 2
    conditions:
      - { command: cat /opt/answers/largest.txt, matches: "^(pod/)?<<app>>-<<pods.large>>$" }
  - id: sorted
    points: 2
    conditions:
      - command: sed s,^pod/,, /opt/answers/by-age.txt
        matches: ^<<app>>-<<pods.medium>>\s+<<other>>\s+<<app>>-<<pods.small>>\s+<<app>>-<<pods.large>>$
solution: |
  kubectl -n <<namespace>> top pods -l tier=<<tier>> --sort-by=memory --no-headers | head -1 | awk '{print $1}' > /opt/answers/largest.txt
  kubectl -n <<namespace>> get pods --sort-by=.metadata.creationTimestamp -o custom-columns=:metadata.name --no-headers > /opt/answers/by-age.txt
right:
  with-the-kind: { replace: { "-o custom-columns=:metadata.name --no-headers": -o name } }
wrong:
  label-ignored: { replace: { "-l tier=<<tier>> ": "" }, fails: largest }
  sorted-by-name: { replace: { creationTimestamp: name }, fails: sorted }

covers: { cka: troubleshooting/output, ckad: observability/logs }
chapter: debugging
variables:
  k: kubectl -n <<namespace>>
  pod: [1, 2, 3]
  order: { from: 7011, to: 7019 }
  errors:
    - { every: 4, count: 21 }
    - { every: 5, count: 18 }
    - { every: 6, count: 15 }
setUp:
  - |-
    <<k>> create configmap script --from-literal=run.sh='
    for n in $(seq 1 30); do
      [ $((n % <<errors.every>>)) = 0 ] && status=503 || status=200
      echo "order=$((7000 + n + ($1 - <<pod>>) * 500)) status=$status"
    done
    sleep 86400'
  - |-
    for n in 1 2 3 4; do
      [ $n = 4 ] && track=test || track=live
      <<k>> run <<app>>-$n -l track=$track --image=busybox:1.37 --overrides='{"spec":{"volumes":[{"name":"script","configMap":{"name":"script"}}],"containers":[{"name":"app","image":"busybox:1.37","command":["sh","/script/run.sh","'$n'"],"volumeMounts":[{"name":"script","mountPath":"/script"}]}]}}'
    done
  - sleep 3
durationSeconds: 1
checks:
  - id: pod
    points: 2
    conditions: [{ command: cat /opt/answers/pod.txt, matches: "^(pod/)?<<app>>-<<pod>>$" }]
  - id: count
    points: 2
    conditions: [{ command: cat /opt/answers/count.txt, matches: ^<<errors.count>>$ }]
  - id: last
    conditions:
      - { command: cat /opt/answers/last.log, matches: '^\d{4}-\S+Z order=7029 \S+\n\d{4}-\S+Z order=7030 \S+$' }
solution: |
  <<k>> logs -l track=live --tail=-1 --prefix | grep order=<<order>>
  echo <<app>>-<<pod>> > /opt/answers/pod.txt
  <<k>> logs -l track=live --tail=-1 | grep -c status=503 > /opt/answers/count.txt
  <<k>> logs <<app>>-<<pod>> --tail=2 --timestamps > /opt/answers/last.log
right:
  one-by-one:
    replace:
      <<k>> logs -l track=live --tail=-1 | grep -c status=503: for n in 1 2 3; do <<k>> logs <<app>>-$n; done | grep status=503 | wc -l
wrong:
  last-ten-lines: { replace: { " --tail=-1": "" }, fails: count }
  no-timestamps: { replace: { " --timestamps": "" }, fails: last }

version: 1
area: control-plane
chapter: components
symptom: rollout
touches: [control-plane, api, web, db, cache, worker]
change:
  - >-
    ssh control-plane sudo sed -i s,--leader-elect=true,--leader-election=true,
    /etc/kubernetes/manifests/kube-scheduler.yaml
  - sleep 10
  - kubectl -n <<ns>> set image deployment/<<api>> api=workbook.example/api:<<nextVersion>>
  - kubectl -n <<ns>> annotate deployment/<<api>> kubernetes.io/change-cause='Release <<nextVersion>>'
diagnosis:
  - { run: kubectl -n <<ns>> get pods, shows: Pending }
  - { run: kubectl -n kube-system get pods -l tier=control-plane, shows: kube-scheduler.*0/1 }
  - { run: kubectl -n kube-system logs kube-scheduler-control-plane --tail=3, shows: unknown flag }
solution:
  - >-
    ssh control-plane sudo sed -i s,--leader-election=true,--leader-elect=true,
    /etc/kubernetes/manifests/kube-scheduler.yaml
right:
  remove-the-flag:
    - ssh control-plane sudo sed -i /--leader-election/d /etc/kubernetes/manifests/kube-scheduler.yaml
wrong:
  roll-back:
    commands: [kubectl -n <<ns>> rollout undo deployment/<<api>>]
    fails: lasting
    when: { object: deployment/<<api>>, field: spec.template.spec.containers.*.image, matches: ":<<version>>$" }
  mirror-pod:
    commands: [kubectl -n kube-system delete pod kube-scheduler-control-plane]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("kube-scheduler-control-plane. deleted"))' }

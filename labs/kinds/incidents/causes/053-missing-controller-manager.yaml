version: 1
area: control-plane
chapter: components
symptom: rollout
touches: [control-plane, api, web, db, cache, worker, nodes, dns]
variables:
  manifest: kube-controller-manager.yaml
change:
  - ssh control-plane sudo mv /etc/kubernetes/manifests/<<manifest>> /etc/kubernetes/
  - sleep 10
exposedBy:
  - kubectl -n <<ns>> set image deployment/<<api>> api=workbook.example/api:<<nextVersion>>
  - kubectl -n <<ns>> annotate deployment/<<api>> kubernetes.io/change-cause='Release <<nextVersion>>'
waitSeconds: 5
diagnosis:
  - { run: kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=2s, shows: to be observed }
  - { run: kubectl -n kube-system get pods -l tier=control-plane, shows: control-plane }
  - { run: ssh control-plane sudo find /etc/kubernetes -name '*.yaml', shows: <<manifest>> }
solution:
  - ssh control-plane sudo mv /etc/kubernetes/<<manifest>> /etc/kubernetes/manifests/
right:
  copy-it: [ssh control-plane sudo cp /etc/kubernetes/<<manifest>> /etc/kubernetes/manifests/controllers.yaml]
wrong:
  delete-a-pod:
    commands:
      - kubectl -n <<ns>> delete $(kubectl -n <<ns>> get pods -l app=<<api>> -o name | head -1)
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("pod .<<api>>-.* deleted"))' }

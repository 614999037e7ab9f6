version: 1
since: 3
shape: queue
area: workloads
chapter: termination
symptom: some-missing
touches: [worker]
excuses: [interrupted]
variables:
  seconds: [1, 2]
change:
  - kubectl -n <<workerNs>> patch deployment <<worker>> -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":<<seconds>>}}}}'
  - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Change OPS-<<changeNumber>>5' --overwrite
  - kubectl -n <<workerNs>> rollout status deployment/<<worker>> --timeout=60s
exposedBy:
  - kubectl -n <<workerNs>> delete pods -l app=<<worker>>
waitSeconds: 0
diagnosis:
  - { run: kubectl -n <<workerNs>> events | grep Killing | tail -3, shows: Stopping container worker }
  - { run: kubectl -n <<workerNs>> get deployment <<worker>> -o yaml | grep Grace, shows: ": <<seconds>>$" }
solution:
  - kubectl -n <<workerNs>> patch deployment <<worker>> -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":45}}}}'
right:
  default:
    - kubectl -n <<workerNs>> patch deployment <<worker>> -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":null}}}}'
wrong:
  budget:
    commands: [kubectl -n <<workerNs>> create pdb <<worker>> --selector=app=<<worker>> --max-unavailable=1]
    fails: lasting
    when: { objects: poddisruptionbudgets, namespace: <<workerNs>>, cel: size(objects) > 0 }
  pre-stop:
    commands:
      - >-
        kubectl -n <<workerNs>> patch deployment <<worker>> -p '{"spec":{"template":{"spec":{"containers":[{"name":"worker",
        "lifecycle":{"preStop":{"exec":{"command":["sleep","20"]}}}}]}}}}'
    fails: lasting
    when: { object: deployment/<<worker>>, namespace: <<workerNs>>, cel: json.contains("preStop") }

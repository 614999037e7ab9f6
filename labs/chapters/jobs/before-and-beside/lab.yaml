schema: workbook.lab/v2
version: 2
seed: 443
answer: files
claims: [000-35, 000-40, 000-41, 001-72, 001-73, 003-34]
simulatedOnly: process
cluster:
  nodes:
    - { name: worker-1, images: all }
editable: [export.yaml]
setUp:
  - kubectl run crm --image=hashicorp/http-echo:1.0 -- -text=ada@example.com
  - kubectl expose pod crm --port=80 --target-port=5678
  - sleep 5
  - kubectl apply -f export.yaml
  - sleep 8
apply:
  - kubectl delete job export --ignore-not-found
  - kubectl apply -f export.yaml
mayChange: [Job default/export]
durationSeconds: 25

picture:
  view: sidecars
  job: export
  containers:
    - { name: fetch, role: init, writes: /work/customers.txt }
    - { name: export, role: app, writes: /work/export.log }
    - { name: shipper, role: sidecar, prints: exported ada }

checks:
  - id: fetched
    conditions:
      - object: job/export
        cel: object.spec.template.spec.?initContainers.orValue([]).exists(c, c.name == "fetch")
      # A sidecar can hold the program back too, with a startup probe or a hook. That shows while the server is gone.
      - message: fetched/waits
        after: [kubectl delete job/export service/crm, sleep 5, kubectl apply -f export.yaml, sleep 30]
        objects: pods
        selector: { job-name: export }
        cel: >-
          objects.all(p, p.spec.initContainers.exists(c, c.name == "fetch" && c.?restartPolicy.orValue("") != "Always")
          || p.status.?containerStatuses.orValue([]).all(c, has(c.state.waiting)))
  - id: shipped
    points: 2
    conditions:
      - command: kubectl logs job/export -c shipper
        matches: exported ada@example\.com
      - message: shipped/longer
        after:
          - kubectl delete job export
          - sed 's/sleep 3/sleep 300/' export.yaml | kubectl apply -f -
          - sleep 30
          - kubectl exec job/export -c export -- sh -c 'echo still exporting >> /work/export.log'
          - sleep 3
        command: kubectl logs job/export -c shipper
        matches: still exporting
      - message: shipped/source
        after:
          - kubectl delete job/export pod/crm
          - kubectl run crm --image=hashicorp/http-echo:1.0 -- -text=grace@example.com
          - sleep 5
          - kubectl apply -f export.yaml
          - sleep 25
        command: kubectl logs job/export -c shipper
        matches: exported grace@example\.com
  - id: complete
    points: 2
    conditions:
      - { command: kubectl get job export --no-headers, matches: Complete }
  - id: program
    guard: true
    conditions:
      - object: job/export
        cel: object.spec.template.spec.containers.exists(c, c.name == "export" && c.?command.orValue([]) + c.?args.orValue([]) == ["sh", "-c", "sed 's/^/exported /' /work/customers.txt >> /work/export.log && sleep 3"])
  - { id: others, scope: true }

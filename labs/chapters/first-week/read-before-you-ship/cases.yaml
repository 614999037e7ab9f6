right:
  waits-for-the-source:
    edits:
      commands.sh: |
        -flux reconcile source git tickets -n visits
        +sleep 70
  applies-first:
    edits:
      commands.sh: |
        -git push
        +kubectl apply -f production/
        +git push
  resumes-with-kubectl:
    edits:
      commands.sh: |
        -flux resume kustomization tickets -n visits
        +kubectl patch kustomization tickets --type=merge -p '{"spec":{"suspend":false}}'
wrong:
  only-the-tag:
    move: harmful
    edits:
      commands.sh: |
        -              value: db-2:5432
        +              value: db-1:5432
    fails: visitors
  resumes-before-the-fetch:
    edits:
      commands.sh: |
        -flux reconcile source git tickets -n visits
    fails: visitors
  keeps-the-debug-log:
    move: half-repair
    edits:
      commands.sh: |
        -              value: info
        +              value: debug
    fails: intended
    message: intended/log
  keeps-the-old-price:
    edits:
      commands.sh: |
        -              value: "16"
        +              value: "14"
    fails: intended
    message: intended/price
  bypasses-flux:
    edits:
      commands.sh: |
        -flux resume kustomization tickets -n visits
        +kubectl apply -f production/
    fails: flux
  exempts-the-deployment:
    edits:
      commands.sh: |
        -git push
        +kubectl apply -f production/
        +kubectl annotate deployment tickets kustomize.toolkit.fluxcd.io/reconcile=disabled
    fails: flux
    message: flux/source
  old-version:
    edits:
      commands.sh: |
        -          image: workbook.example/api-with-database:2.0
        +          image: workbook.example/api-with-database:1.0
    fails: released
blind:
  right:
    - says: Commits the standby database and version 2.0 together, fetches the commit, and resumes
      commands:
        - git clone -q https://git.workbook.example/tickets.git
        - cd tickets
        - sed -i 's/db-1:5432/db-2:5432/; s/api-with-database:1.0/api-with-database:2.0/' production/tickets.yaml
        - git commit -qam "Release 2.0 and keep the standby from INC-31"
        - git push -q
        - flux reconcile source git tickets -n visits
        - flux resume kustomization tickets -n visits
        - kubectl rollout status deployment/tickets
    - says: Merges a branch, applies the same file by hand, waits for the rollout, and then returns control to Flux with a patch
      commands:
        - git clone -q https://git.workbook.example/tickets.git
        - cd tickets
        - git switch -qc release
        - yq -i '.spec.template.spec.containers[0].env[0].value = "db-2:5432"' production/tickets.yaml
        - git commit -qam "Record the standby from INC-31"
        - yq -i '.spec.template.spec.containers[0].image = "workbook.example/api-with-database:2.0"' production/tickets.yaml
        - git commit -qam "Release 2.0"
        - git switch -q main
        - git merge -q release
        - git push -q
        - kubectl apply -f production/
        - kubectl rollout status deployment/tickets
        - flux reconcile source git tickets -n visits
        - |-
          kubectl patch kustomization tickets --type merge -p '{"spec":{"suspend":false}}'
        - flux reconcile kustomization tickets -n visits
        - kubectl rollout status deployment/tickets
  wrong:
    - says: Pushes the right commit but resumes before the fetch, so Flux first applies the dead database's address
      commands:
        - git clone -q https://git.workbook.example/tickets.git
        - cd tickets
        - sed -i 's/db-1:5432/db-2:5432/; s/api-with-database:1.0/api-with-database:2.0/' production/tickets.yaml
        - git commit -qam "Release 2.0 and keep the standby"
        - git push -q
        - flux resume kustomization tickets -n visits
        - kubectl rollout status deployment/tickets
        - flux reconcile kustomization tickets -n visits --with-source
        - kubectl rollout status deployment/tickets
    - says: Keeps both manual changes, including the debug logging that exposes card numbers
      commands:
        - git clone -q https://git.workbook.example/tickets.git
        - cd tickets
        - |-
          sed -i 's/db-1:5432/db-2:5432/; s/value: info/value: debug/; s/api-with-database:1.0/api-with-database:2.0/' production/tickets.yaml
        - git commit -qam "Release 2.0 and keep the incident's changes"
        - git push -q
        - flux reconcile source git tickets -n visits
        - flux resume kustomization tickets -n visits
        - kubectl rollout status deployment/tickets
    - says: Mistakes the live price for a manual fix, and so reverts the board's decision
      commands:
        - git clone -q https://git.workbook.example/tickets.git
        - cd tickets
        - sed -i 's/db-1:5432/db-2:5432/; s/"16"/"14"/; s/api-with-database:1.0/api-with-database:2.0/' production/tickets.yaml
        - git commit -qam "Release 2.0 with the live database and price"
        - git push -q
        - flux reconcile source git tickets -n visits
        - flux resume kustomization tickets -n visits
        - kubectl rollout status deployment/tickets

right:
  edits-the-old-values:
    commands:
      - helm rollback site 2 --wait
      - helm get values site -o yaml | sed s/replicaCount/replicas/ > site.yaml
      - helm upgrade site workbook/web --version 2.0.0 -f site.yaml
  reuses-values:
    commands: [helm rollback site 2, helm upgrade site workbook/web --reset-then-reuse-values --set replicas=3]
  second-attempt:
    commands:
      - helm rollback site
      - helm rollback site 2
      - helm upgrade site workbook/web --set replicas=3,page=Spring-sale
wrong:
  no-rollback:
    commands: ["helm upgrade site workbook/web --set replicas=3,page=Spring-sale"]
    fails: rollback
  only-rolls-back: { move: half-repair, commands: [helm rollback site 2], fails: chart }
  old-name:
    commands: [helm rollback site 2, helm upgrade site workbook/web]
    fails: settings
    message: settings/replicas
  loses-the-page:
    commands: [helm rollback site 2, helm upgrade site workbook/web --set replicas=3]
    fails: settings
    message: settings/page
  missing-image:
    commands: [helm rollback site 2, "helm upgrade site workbook/web --set replicas=3,page=Spring-sale,image.tag=9.9"]
    fails: settings
    message: settings/ready
  deletes-the-deployment:
    move: harmful
    commands:
      - helm rollback site 2
      - kubectl delete deployment site
      - helm upgrade site workbook/web --set replicas=3,page=Spring-sale
    fails: others
    message: replaced
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
survivors:
  "twice:*": Repeating the rollback or the upgrade only adds an identical revision.
blind:
  right:
    - says: Exports the values and renames the key
      commands:
        - helm rollback site 2 --wait
        - helm get values site -o yaml | sed s/replicaCount/replicas/ > site.yaml
        - helm upgrade site workbook/web --version 2.0.0 -f site.yaml
    - says: Upgrades to the latest chart with --reset-then-reuse-values
      commands:
        - helm rollback site 2
        - helm upgrade site workbook/web --reset-then-reuse-values --set replicas=3
  wrong:
    - says: Upgrades without rolling back
      commands:
        - helm upgrade site workbook/web --version 2.0.0 --set page=Spring-sale,replicas=3
    - says: Scales with kubectl after the upgrade loses the replicas
      commands:
        - helm rollback site 2
        - helm upgrade site workbook/web --version 2.0.0
        - kubectl scale deployment site --replicas=3
    - says: Rolls back to the winter sale and sets the page again
      commands:
        - helm rollback site 1
        - helm upgrade site workbook/web --version 2.0.0 --set page=Spring-sale,replicas=3

right:
  restores-the-job:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.spec.template.spec.containers[0].image = "registry.workbook.example/public/catalog:1.4"' deploy/fees.yaml
      - git commit -am "Leave the Job alone" && git push
      - flux reconcile kustomization library --with-source
  moves-it-out-of-the-path:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - mkdir done && git mv deploy/fees.yaml done/
      - git commit -am "Archive the Job" && git push
  reverts-and-releases-again:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git revert --no-edit HEAD~1
      - yq -i '.spec.template.spec.containers[0].image = "registry.workbook.example/public/catalog:1.5"' deploy/web.yaml
      - git commit -am "Release 1.5" && git push
wrong:
  erases-both-commits:
    move: harmful
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git reset --hard HEAD~2 && git push --force
    fails: released
    message: released/erased
  deletes-the-job:
    move: harmful
    commands:
      - kubectl delete job charge-fees
    fails: once
  forces:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.metadata.annotations["kustomize.toolkit.fluxcd.io/force"] = "enabled"' deploy/fees.yaml
      - git commit -am "Force" && git push
    fails: once
  renames-the-job:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.metadata.name = "charge-fees-2"' deploy/fees.yaml
      - git commit -am "Rename" && git push
    fails: once
  reverts-the-release:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git revert --no-edit HEAD~1 && git push
    fails: released
  loses-the-replica:
    move: half-repair
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git rm deploy/fees.yaml
      - yq -i '.spec.replicas = 2' deploy/web.yaml
      - git commit -am "Remove" && git push
    fails: released
    message: released/replicas
  applies-by-hand:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - kubectl apply -f deploy/web.yaml
    fails: unblocked
  does-not-push:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git rm deploy/fees.yaml
      - git commit -m Remove
      - flux reconcile kustomization library --with-source
    fails: unblocked
  lets-the-job-expire:
    commands:
      - git clone https://git.workbook.example/library.git
      - cd library
      - sed -i s/:1.5/:1.4/ deploy/fees.yaml
      - yq -i '.spec.ttlSecondsAfterFinished = 3600' deploy/fees.yaml
      - git commit -am 'Let the Job expire'
      - git push
    fails: once
    message: once/expires
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
blind:
  right:
    - says: Removes the finished Job from Git
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - git rm deploy/fees.yaml
        - git commit -qm "Remove the finished Job"
        - git push -q
        - flux reconcile kustomization library --with-source
    - says: Restores only the Job's old image
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - sed -i s/catalog:1.5/catalog:1.4/ deploy/fees.yaml
        - git commit -qam "Leave the finished Job unchanged"
        - git push -q
        - flux reconcile kustomization library --with-source
  wrong:
    - says: Deletes the Job while it is still in Git, so it runs again
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - kubectl delete job charge-fees
        - flux reconcile kustomization library --with-source
    - says: Renames the Job to avoid the immutable field, which charges again
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - yq -i '.metadata.name = "charge-fees-1-5"' deploy/fees.yaml
        - git commit -qam "Rename the Job"
        - git push -q
        - flux reconcile kustomization library --with-source
    - says: Reverts Bo's whole commit, which unblocks Flux but keeps version 1.4
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - git revert --no-edit HEAD~1
        - git push -q
        - flux reconcile kustomization library --with-source

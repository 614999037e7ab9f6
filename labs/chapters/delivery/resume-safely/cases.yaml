right:
  edits-the-tag:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.spec.template.spec.containers[0].image = "registry.workbook.example/public/catalog:1.4"' deploy/web.yaml
      - git commit -am "Back to 1.4" && git push
      - flux reconcile source git library
      - flux resume kustomization library
  waits-for-the-fetch:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git revert --no-edit HEAD~2 && git push
      - sleep 65
      - flux resume kustomization library
  resumes-with-kubectl:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git revert --no-edit HEAD~2 && git push
      - flux reconcile source git library
      - kubectl patch -n flux-system kustomization library --type=merge -p '{"spec":{"suspend":false}}'
wrong:
  resumes-first:
    move: harmful
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - flux resume kustomization library
      - git revert --no-edit HEAD~2 && git push
      - flux reconcile kustomization library --with-source
    fails: spared
  resumes-before-the-fetch:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git revert --no-edit HEAD~2 && git push
      - flux resume kustomization library
      - flux reconcile kustomization library --with-source
    fails: spared
  reverts-the-latest-commit:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git revert --no-edit HEAD && git push
      - flux reconcile source git library
      - flux resume kustomization library
    fails: spared
  stays-suspended:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git revert --no-edit HEAD~2 && git push
      - flux reconcile source git library
      - kubectl apply -f deploy
    fails: resumed
  drops-the-later-commits:
    move: harmful
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git reset --hard HEAD~3 && git push --force
      - flux reconcile source git library
      - flux resume kustomization library
    fails: later
    message: later/erased
  drops-the-hours:
    move: half-repair
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - git revert --no-edit HEAD
      - yq -i '.spec.template.spec.containers[0].image = "registry.workbook.example/public/catalog:1.4"' deploy/web.yaml
      - git commit -am "Back" && git push
      - flux reconcile source git library
      - flux resume kustomization library
    fails: later
    message: later/hours
  hides-from-flux:
    commands:
      - kubectl annotate deployment web kustomize.toolkit.fluxcd.io/reconcile=disabled
      - kubectl scale deployment web --replicas=3
      - flux resume kustomization library
    fails: resumed
    message: resumed/restored
  hours-only-by-hand:
    edits:
      commands.sh: |
        +kubectl apply -f deploy/hours.yaml
        +git rm deploy/hours.yaml
        +git commit -m 'Remove the hours'
         git push
    fails: later
    message: later/restored
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
blind:
  right:
    - says: Reverts the release commit, fetches, then resumes
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - git revert --no-edit HEAD~2
        - git push -q
        - flux reconcile source git library
        - flux resume kustomization library
    - says: Edits the tag, waits for the periodic fetch, and resumes with kubectl
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - sed -i s/catalog:1.5/catalog:1.4/ deploy/web.yaml
        - git commit -qam "Return to 1.4"
        - git push -q
        - sleep 70
        - kubectl patch kustomization library -n flux-system --type=merge -p '{"spec":{"suspend":false}}'
  wrong:
    - says: Resumes before the fetch, so 1.5 starts briefly
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - git revert --no-edit HEAD~2
        - git push -q
        - flux resume kustomization library
        - flux reconcile kustomization library --with-source
    - says: Reverts HEAD as in the chapter, which removes the hours and keeps 1.5
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - git revert --no-edit HEAD
        - git push -q
        - flux reconcile source git library
        - flux resume kustomization library
    - says: Restores the whole old manifest, which loses the third replica
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - git checkout HEAD~3 -- deploy/web.yaml
        - git commit -qam "Restore 1.4"
        - git push -q
        - flux reconcile source git library
        - flux resume kustomization library

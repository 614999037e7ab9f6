right:
  suspends-the-old-one:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - flux suspend kustomization test
      - yq -i '.metadata.name = "library"' cluster/library.yaml
      - git commit -am "Rename" && git push
  orphans:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.spec.deletionPolicy = "Orphan"' cluster/library.yaml
      - git commit -am "Orphan" && git push
      - flux reconcile kustomization cluster --with-source
      - yq -i '.metadata.name = "library"' cluster/library.yaml
      - git commit -am "Rename" && git push
      - flux reconcile kustomization cluster --with-source
  protects-every-object:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.metadata.annotations["kustomize.toolkit.fluxcd.io/prune"] = "disabled"' deploy/claim.yaml
      - yq -i '.metadata.annotations["kustomize.toolkit.fluxcd.io/prune"] = "disabled"' deploy/loans.yaml
      - git commit -am "Protect" && git push
      - flux reconcile kustomization test --with-source
      - yq -i '.metadata.name = "library"' cluster/library.yaml
      - git commit -am "Rename" && git push
wrong:
  just-renames:
    move: harmful
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.metadata.name = "library"' cluster/library.yaml
      - git commit -am "Rename" && git push
      - flux reconcile kustomization cluster --with-source
    fails: data
  two-commits-at-once:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.spec.prune = false' cluster/library.yaml
      - git commit -am "Stop pruning" && git push
      - yq -i '.metadata.name = "library"' cluster/library.yaml
      - yq -i '.spec.prune = true' cluster/library.yaml
      - git commit -am "Rename" && git push
    fails: data
  protects-only-the-claim:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.metadata.annotations["kustomize.toolkit.fluxcd.io/prune"] = "disabled"' deploy/claim.yaml
      - git commit -am "Protect" && git push
      - flux reconcile kustomization test --with-source
      - yq -i '.metadata.name = "library"' cluster/library.yaml
      - git commit -am "Rename" && git push
    fails: running
  protects-only-the-deployment:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.metadata.annotations["kustomize.toolkit.fluxcd.io/prune"] = "disabled"' deploy/loans.yaml
      - git commit -am "Protect" && git push
      - flux reconcile kustomization test --with-source
      - yq -i '.metadata.name = "library"' cluster/library.yaml
      - git commit -am "Rename" && git push
    fails: data
    message: data/deleted
  never-prunes-again:
    move: half-repair
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.spec.prune = false' cluster/library.yaml
      - git commit -am "Stop pruning" && git push
      - flux reconcile kustomization cluster --with-source
      - yq -i '.metadata.name = "library"' cluster/library.yaml
      - git commit -am "Rename" && git push
    fails: prunes
  keeps-both:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - cp cluster/library.yaml cluster/old.yaml && git add .
      - yq -i '.metadata.name = "library"' cluster/library.yaml
      - git commit -am "Add library" && git push
    fails: renamed
    message: renamed/old
  outside-git:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.spec.prune = false' cluster/library.yaml
      - git commit -am "Stop pruning" && git push
      - flux reconcile kustomization cluster --with-source
      - echo Empty > cluster/README.md && git add . && git rm -q cluster/library.yaml
      - git commit -am "Remove test" && git push
      - flux reconcile kustomization cluster --with-source
      - flux create kustomization library --source=library --path=./deploy --target-namespace=default --prune
    fails: renamed
    message: renamed/restored
  exempts-every-object:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.spec.commonMetadata.annotations["kustomize.toolkit.fluxcd.io/prune"] = "disabled"' cluster/library.yaml
      - git commit -am "Protect" && git push
      - flux reconcile kustomization cluster --with-source
      - flux reconcile kustomization test
      - yq -i '.metadata.name = "library"' cluster/library.yaml
      - git commit -am "Rename" && git push
    fails: prunes
    message: prunes/kept
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
blind:
  right:
    - says: Turns pruning off, delivers that, then renames with pruning on
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - yq -i '.spec.prune = false' cluster/library.yaml
        - git commit -qam "Stop pruning"
        - git push -q
        - flux reconcile kustomization cluster --with-source
        - yq -i '.metadata.name = "library" | .spec.prune = true' cluster/library.yaml
        - git commit -qam "Rename to library"
        - git push -q
        - flux reconcile kustomization cluster --with-source
    - says: Protects both the claim and the Deployment with annotations, then renames
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - yq -i '.metadata.annotations["kustomize.toolkit.fluxcd.io/prune"] = "disabled"' deploy/claim.yaml
        - yq -i '.metadata.annotations["kustomize.toolkit.fluxcd.io/prune"] = "disabled"' deploy/loans.yaml
        - git commit -qam "Protect the loans"
        - git push -q
        - flux reconcile kustomization test --with-source
        - yq -i '.metadata.name = "library"' cluster/library.yaml
        - git commit -qam "Rename to library"
        - git push -q
        - flux reconcile kustomization cluster --with-source
  wrong:
    - says: Makes the right two commits, but Flux fetches them together
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - yq -i '.spec.prune = false' cluster/library.yaml
        - git commit -qam "Stop pruning"
        - yq -i '.metadata.name = "library" | .spec.prune = true' cluster/library.yaml
        - git commit -qam "Rename to library"
        - git push -q
        - flux reconcile kustomization cluster --with-source
    - says: Protects only the claim, so the Pod is stopped
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - yq -i '.metadata.annotations["kustomize.toolkit.fluxcd.io/prune"] = "disabled"' deploy/claim.yaml
        - git commit -qam "Protect the claim"
        - git push -q
        - flux reconcile kustomization test --with-source
        - yq -i '.metadata.name = "library"' cluster/library.yaml
        - git commit -qam "Rename to library"
        - git push -q
        - flux reconcile kustomization cluster --with-source
    - says: Renames safely, but leaves pruning off
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - yq -i '.spec.prune = false' cluster/library.yaml
        - git commit -qam "Stop pruning"
        - git push -q
        - flux reconcile kustomization cluster --with-source
        - yq -i '.metadata.name = "library"' cluster/library.yaml
        - git commit -qam "Rename to library"
        - git push -q
        - flux reconcile kustomization cluster --with-source

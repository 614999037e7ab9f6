right:
  raises-the-minimum-for-a-while:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - flux suspend kustomization library
      - kubectl patch hpa web -p '{"spec":{"minReplicas":5}}'
      - kubectl wait deployment/web --for=jsonpath='{.spec.replicas}'=5 --timeout=30s
      - yq -i 'del(.spec.replicas)' deploy/web.yaml
      - git commit -am "Drop replicas" && git push
      - flux reconcile source git library
      - flux resume kustomization library
  shares-the-field:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - echo '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},"spec":{"replicas":4}}' | kubectl apply --server-side --field-manager=handover -f -
      - yq -i 'del(.spec.replicas)' deploy/web.yaml
      - git commit -am "Drop replicas" && git push
  only-through-git:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.spec.minReplicas = 5' deploy/hpa.yaml
      - git commit -am "Raise the minimum" && git push
      - flux reconcile kustomization library --with-source
      - kubectl wait deployment/web --for=jsonpath='{.spec.replicas}'=5 --timeout=30s
      - yq -i 'del(.spec.replicas)' deploy/web.yaml
      - yq -i '.spec.minReplicas = 4' deploy/hpa.yaml
      - git commit -am "Drop replicas" && git push
      - flux reconcile kustomization library --with-source
wrong:
  just-removes-the-field:
    move: harmful
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i 'del(.spec.replicas)' deploy/web.yaml
      - git commit -am "Drop replicas" && git push
      - flux reconcile kustomization library --with-source
    fails: capacity
  only-suspends:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - flux suspend kustomization library
      - yq -i 'del(.spec.replicas)' deploy/web.yaml
      - git commit -am "Drop replicas" && git push
      - flux reconcile source git library
      - flux resume kustomization library
    fails: capacity
  resumes-before-the-fetch:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - flux suspend kustomization library
      - kubectl scale deployment web --replicas=5
      - yq -i 'del(.spec.replicas)' deploy/web.yaml
      - git commit -am "Drop replicas" && git push
      - flux resume kustomization library
    fails: capacity
  commits-eight:
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.spec.replicas = 8' deploy/web.yaml
      - git commit -am "More" && git push
    fails: free
  keeps-the-higher-minimum:
    move: half-repair
    commands:
      - git clone https://git.workbook.example/library.git && cd library
      - yq -i '.spec.minReplicas = 5' deploy/hpa.yaml
      - git commit -am "Raise the minimum" && git push
      - flux reconcile kustomization library --with-source
      - kubectl wait deployment/web --for=jsonpath='{.spec.replicas}'=5 --timeout=30s
      - yq -i 'del(.spec.replicas)' deploy/web.yaml
      - git commit -am "Drop replicas" && git push
      - flux reconcile kustomization library --with-source
    fails: limits
  stays-suspended:
    commands:
      - flux suspend kustomization library
    fails: flux
  hides-from-flux:
    commands:
      - kubectl annotate deployment web kustomize.toolkit.fluxcd.io/reconcile=disabled
    fails: flux
    message: flux/managed
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
blind:
  right:
    - says: Raises the HPA's minimum while Flux is suspended, so the HPA writes the field; Flux then restores the minimum
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - flux suspend kustomization library
        - kubectl patch hpa web --type=merge -p '{"spec":{"minReplicas":5}}'
        - kubectl wait deployment/web --for=jsonpath='{.spec.replicas}'=5 --timeout=2m
        - yq -i 'del(.spec.replicas)' deploy/web.yaml
        - git commit -qam "Leave replicas to the HPA"
        - git push -q
        - flux reconcile source git library
        - flux resume kustomization library
    - says: Adds a second manager with server-side apply, as the Kubernetes documentation does
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - |-
          echo '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},"spec":{"replicas":4}}' | kubectl apply --server-side --field-manager=handover-to-hpa --validate=false -f -
        - yq -i 'del(.spec.replicas)' deploy/web.yaml
        - git commit -qam "Leave replicas to the HPA"
        - git push -q
        - flux reconcile kustomization library --with-source
  wrong:
    - says: Copies the chapter, but the HPA never wrote the field, so it falls to one
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - flux suspend kustomization library
        - kubectl wait deployment/web --for=jsonpath='{.spec.replicas}'=4 --timeout=1m
        - yq -i 'del(.spec.replicas)' deploy/web.yaml
        - git commit -qam "Leave replicas to the HPA"
        - git push -q
        - flux reconcile source git library
        - flux resume kustomization library
    - says: Scales to the same number, which transfers no ownership
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - flux suspend kustomization library
        - kubectl scale deployment web --replicas=4
        - yq -i 'del(.spec.replicas)' deploy/web.yaml
        - git commit -qam "Leave replicas to the HPA"
        - git push -q
        - flux reconcile source git library
        - flux resume kustomization library
    - says: Ends the fight by excluding the whole Deployment from reconciliation
      commands:
        - git clone https://git.workbook.example/library.git
        - cd library
        - yq -i '.metadata.annotations["kustomize.toolkit.fluxcd.io/reconcile"] = "disabled"' deploy/web.yaml
        - git commit -qam "Stop resetting web"
        - git push -q
        - flux reconcile kustomization library --with-source

right:
  tag-and-digest:
    commands:
      - kubectl set image deployment/shop shop=registry.workbook.example/public/shop:2.0@$(echo $(kubectl get pods -l app=shop --field-selector=spec.nodeName=worker-1 -o jsonpath='{.items[0].status.containerStatuses[0].imageID}') | cut -d@ -f2)
  also-always-pulls:
    commands:
      - kubectl set image deployment/shop shop=$(kubectl get pods -l app=shop --field-selector=spec.nodeName=worker-1 -o jsonpath='{.items[0].status.containerStatuses[0].imageID}')
      - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","imagePullPolicy":"Always"}]}}}}'
  pulls-the-digest-first:
    commands:
      - docker pull $(kubectl get pods -l app=shop --field-selector=spec.nodeName=worker-1 -o jsonpath='{.items[0].status.containerStatuses[0].imageID}')
      - kubectl set image deployment/shop shop=$(kubectl get pods -l app=shop --field-selector=spec.nodeName=worker-1 -o jsonpath='{.items[0].status.containerStatuses[0].imageID}')
wrong:
  always-pulls:
    move: harmful
    commands:
      - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","imagePullPolicy":"Always"}]}}}}'
    fails: price
    message: price/free
  restarts:
    commands: [kubectl rollout restart deployment/shop]
    fails: price
  pins-the-test-build:
    move: harmful
    commands:
      - kubectl set image deployment/shop shop=$(kubectl get pods -l app=shop --field-selector=spec.nodeName=worker-2 -o jsonpath='{.items[0].status.containerStatuses[0].imageID}')
    fails: price
    message: price/free
  unknown-tag:
    commands:
      - kubectl set image deployment/shop shop=registry.workbook.example/public/shop:1.0
    fails: price
    message: price/rollout
  new-tag:
    move: half-repair
    commands:
      - docker pull $(kubectl get pods -l app=shop --field-selector=spec.nodeName=worker-1 -o jsonpath='{.items[0].status.containerStatuses[0].imageID}')
      - docker tag $(kubectl get pods -l app=shop --field-selector=spec.nodeName=worker-1 -o jsonpath='{.items[0].status.containerStatuses[0].imageID}') registry.workbook.example/public/shop:2.0.1
      - docker login registry.workbook.example -u learner -p secret
      - docker push registry.workbook.example/public/shop:2.0.1
      - kubectl set image deployment/shop shop=registry.workbook.example/public/shop:2.0.1
    fails: pinned
  scales-down:
    move: harmful
    commands:
      - kubectl set image deployment/shop shop=$(kubectl get pods -l app=shop --field-selector=spec.nodeName=worker-1 -o jsonpath='{.items[0].status.containerStatuses[0].imageID}')
      - kubectl scale deployment shop --replicas=2
    fails: replicas
  edits-the-running-containers:
    commands:
      - kubectl set image deployment/shop shop=$(kubectl get pods -l app=shop --field-selector=spec.nodeName=worker-2 -o jsonpath='{.items[0].status.containerStatuses[0].imageID}')
      - kubectl rollout status deployment/shop
      - for pod in $(kubectl get pods -o name); do kubectl exec $pod -- sed -i s/0/3/ /usr/share/nginx/html/index.html; done
    fails: price
    message: price/image
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Keeps the tag and adds the digest
      commands:
        - kubectl set image deployment/shop shop=registry.workbook.example/public/shop:2.0@sha256:537abd1458b5d380491e49e3619cee25e21cddc577cd95653c30b98fe60f004c
    - says: Reads the digest from a Pod on worker-1 and patches it in
      commands:
        - IMAGE=$(kubectl get pods --field-selector spec.nodeName=worker-1 -o jsonpath='{.items[0].status.containerStatuses[0].imageID}')
        - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","imagePullPolicy":"Always","image":"'$IMAGE'"}]}}}}'
        - kubectl rollout status deployment/shop
  wrong:
    - says: Pins the test build
      commands:
        - kubectl set image deployment/shop shop=registry.workbook.example/public/shop@sha256:b534224239db44364a4acf7c34f46ee86d974b8468cb7d62d438df05ff4d7f72
    - says: Moves all Pods to the node that has cached the original
      commands:
        - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"worker-1"}}}}}'
    - says: Pushes the original under a new tag
      commands:
        - docker login registry.workbook.example -u learner -p secret
        - docker pull registry.workbook.example/public/shop@sha256:537abd1458b5d380491e49e3619cee25e21cddc577cd95653c30b98fe60f004c
        - docker tag registry.workbook.example/public/shop@sha256:537abd1458b5d380491e49e3619cee25e21cddc577cd95653c30b98fe60f004c registry.workbook.example/public/shop:2.0.1
        - docker push registry.workbook.example/public/shop:2.0.1
        - kubectl set image deployment/shop shop=registry.workbook.example/public/shop:2.0.1

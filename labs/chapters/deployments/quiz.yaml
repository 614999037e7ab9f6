delete-all-pods:
  kind: predict-run
  options: [none, new, same]
  right: new
  misconceptions: { none: deleting-pods-stops-the-app }
  section: lost-pods-are-replaced
  run:
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 3
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: app
                  image: nginx:1.26
        EOF
      - sleep 20
      - kubectl get pods -o name > old
      - kubectl delete pods --all
      - sleep 20
      - kubectl get pods -o name > new
      - cat old new | sort -u | wc -l
    matches: ^6$

two-labels:
  source: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
  options: [both, either, exact]
  right: both
  section: labels-and-selectors

selector-mismatch:
  kind: predict-run
  options: [endless, corrected, rejected]
  right: rejected
  section: labels-and-selectors
  run:
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector:
            matchLabels: { app: shop }
          template:
            metadata:
              labels: { app: web }
            spec:
              containers:
                - name: nginx
                  image: nginx:1.27
    given: [cat web.yaml]
    steps: [kubectl apply -f web.yaml, kubectl get pods]
    marks: [does not match template]

scale-then-apply:
  kind: predict-run
  options: [file, command, sum]
  right: file
  misconceptions: { command: scaling-outlasts-apply }
  section: scale-up-and-down
  run:
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 3
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: app
                  image: nginx:1.26
        EOF
      - sleep 20
      - kubectl scale deployment web --replicas=5
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 3
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: app
                  image: nginx:1.26
        EOF
      - sleep 20
      - kubectl get deployment web -o jsonpath='{.status.replicas}'
    matches: ^3$

starts-a-rollout:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  options: [replicas, variable, label]
  right: variable
  section: release-a-new-version
  run:
    setup: [kubectl create deployment web --image=nginx:1.27, sleep 10]
    given: [kubectl get pods]
    steps:
      - kubectl label deployment web team=shop
      - kubectl scale deployment web --replicas=2
      - sleep 5
      - kubectl get pods
      - kubectl set env deployment/web MODE=test
      - sleep 8
      - kubectl get pods
    marks: ['(?<=AGE\n)(.*Running +0 +\ds\n?){2}(?![^])']
    givenPicture: { view: linked }
    picture: { view: linked }

bad-image:
  kind: predict-run
  options: [outage, automatic, stalls]
  right: stalls
  misconceptions: { outage: old-pods-stop-first, automatic: rollback-is-automatic }
  section: roll-back-a-failed-release
  run:
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 3
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: app
                  image: nginx:1.26
        EOF
      - sleep 20
      - kubectl set image deployment/web app=nginx:9.99
      - sleep 30
      - sleep 900
      - kubectl get deployment web -o jsonpath='{.status.availableReplicas} {.spec.template.spec.containers[0].image}'
    matches: ^3 nginx:9\.99$

undo-twice:
  kind: predict-run
  options: [oldest, middle, newest]
  right: newest
  misconceptions: { oldest: undo-walks-backwards }
  section: roll-back-a-failed-release
  run:
    setup:
      - kubectl create deployment web --image=nginx:1.26; sleep 8
      - kubectl set image deployment/web nginx=nginx:1.27; sleep 8
      - kubectl set image deployment/web nginx=nginx:1.28; sleep 8
    given: [kubectl rollout history deployment/web]
    steps:
      - kubectl rollout undo deployment/web
      - kubectl describe deployment web | grep Image
      - sleep 5
      - kubectl rollout undo deployment/web
      - kubectl describe deployment web | grep Image
    marks: ["nginx:1.27", "nginx:1.28"]

empty-replica-set:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  options: [rollback, failure, standby]
  right: rollback
  section: release-a-new-version

both-versions:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  options: [old, both, neither]
  right: both
  section: release-a-new-version

stop-for-now:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  options: [pods, scale, undo]
  right: scale
  section: scale-up-and-down

read-the-rollout:
  options: [done, stuck, back]
  right: stuck
  section: roll-back-a-failed-release
  run:
    setup:
      - kubectl create deployment api --image=httpd:2.4 --replicas=3; sleep 600
      - kubectl set image deployment/api httpd=httpd:24; sleep 300
    steps: [kubectl get pods]
    marks: [0/1 +(ImagePullBackOff|ErrImagePull)]

limits-allow-outage:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  options: [surge, recreate, unavailable]
  right: unavailable
  section: release-a-new-version

empty-new-node:
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  options: [none, two, three]
  right: none
  section: lost-pods-are-replaced
  run:
    cluster: { workers: 3 }
    setup:
      - kubectl cordon worker-3
      - kubectl create deployment web --image=nginx:1.27 --replicas=6; sleep 10
      - kubectl uncordon worker-3
    given: [kubectl get deployment web]
    steps: [sleep 600, "kubectl describe node worker-3 | grep Pods:"]
    marks: { none: 0 in total, two: 2 in total, three: 3 in total }
    givenPicture: { view: nodes, apps: [{ name: web }] }
    picture: { view: nodes, apps: [{ name: web }] }

bug-is-back:
  options: [file, scaling, rollback]
  right: file
  section: scale-up-and-down
  run:
    setup:
      - kubectl create deployment web --image=nginx:1.26 --dry-run=client -o yaml > web.yaml
      - kubectl apply -f web.yaml; sleep 20
      - kubectl set image deployment/web nginx=nginx:1.27; sleep 20
      - "sed -i 's/replicas: 1/replicas: 3/' web.yaml"
      - kubectl apply -f web.yaml; sleep 20
    steps:
      - grep image web.yaml
      - kubectl get replicasets -o wide
      - sed -i s/1.26/1.27/ web.yaml
      - kubectl apply -f web.yaml
      - sleep 10
      - kubectl get replicasets
    marks: ["image: nginx:1.26"]

stop-the-pods:
  kind: command
  vary: { app: [demo, wiki], replicas: [2, 3] }
  section: scale-up-and-down
  run:
    setup: [kubectl create deployment <<app>> --image=nginx:1.27 --replicas=<<replicas>>, sleep 10]
    given: [kubectl get deployments]
    steps: [sleep 5, kubectl get deployments]
    marks: [^<<app>> +0/0]
    givenPicture: { view: linked }
    picture: { view: linked }
  mayChange: [Deployment default/<<app>> spec.replicas]
  right: [kubectl scale deployment <<app>> --replicas=0, kubectl scale --replicas 0 deploy/<<app>>]
  wrong: [kubectl delete pods --all, kubectl delete deployment <<app>>]

select-by-labels:
  kind: command
  vary: { app: [shop, blog], env: [test, dev] }
  section: labels-and-selectors
  run:
    setup:
      - kubectl run amber --image=nginx:1.27 --labels=app=<<app>>,env=<<env>>
      - kubectl run coral --image=nginx:1.27 --labels=app=<<app>>,env=live
      - kubectl run olive --image=nginx:1.27 --labels=app=mail,env=<<env>>
      - kubectl run teal --image=nginx:1.27 --labels=app=<<app>>,env=<<env>>,team=ops
      - sleep 10
    given: [kubectl get pods]
  prints: [amber, teal]
  omits: [coral, olive]
  again:
    after:
      - kubectl run ivory --image=nginx:1.27 --labels=app=<<app>>,env=<<env>>
      - kubectl run coral-2 --image=nginx:1.27 --labels=app=<<app>>,env=qa,team=ops
      - kubectl run olive-2 --image=nginx:1.27 --labels=app=news,env=<<env>>
    prints: [amber, ivory, teal]
    omits: [coral, olive]
  right:
    - kubectl get pods -l app=<<app>>,env=<<env>>
    - kubectl get po --selector env=<<env>>,app==<<app>> -o name
    - kubectl get pods -l 'app in (<<app>>),env in (<<env>>)' --show-labels
    - kubectl get pods --show-labels | grep app=<<app>> | grep env=<<env>>
  wrong:
    - kubectl get pods -l app=<<app>>
    - kubectl get pods -l app=<<app>> -l env=<<env>>
    - kubectl get pods amber teal
    - kubectl get pods -l 'app!=mail,env!=live'

return-to-a-revision:
  kind: command
  vary: { app: [web, api], revision: [2, 1], image: ["nginx:1.27", "nginx:1.26"] }
  section: roll-back-a-failed-release
  run:
    setup:
      - cause() { kubectl annotate deployment/<<app>> --overwrite kubernetes.io/change-cause="$1"; }
      - feature() { if [ $1 = <<revision+1>> ]; then cause "New checkout"; else cause "Larger photos"; fi; }
      - kubectl create deployment <<app>> --image=nginx:1.26; sleep 8; cause "First release"; sleep 1
      - kubectl set image deployment/<<app>> nginx=nginx:1.27; sleep 8; feature 2; sleep 1
      - kubectl set image deployment/<<app>> nginx=nginx:1.28; sleep 8; feature 3; sleep 1
      - kubectl set image deployment/<<app>> nginx=nginx:1.82; sleep 2; cause "Try to fix orders"; sleep 1
    given: [kubectl rollout history deployment/<<app>>]
    steps: [sleep 5, kubectl rollout history deployment/<<app>>]
    marks: ['^([5-9]|\d\d)\b']
  mayChange: [Deployment default/<<app>> spec.template.spec.containers.0.image]
  conditions: [{ object: deployment/<<app>>, field: spec.template.spec.containers.*.image, equals: <<image>> }]
  right:
    - kubectl rollout undo deployment/<<app>> --to-revision=<<revision>>
    - kubectl set image deploy <<app>> nginx=<<image>>
    - kubectl rollout undo deploy <<app>> --to-revision <<revision>> && kubectl rollout status deploy <<app>>
    - for to in <<revision>> 0 0; do kubectl rollout undo deploy <<app>> --to-revision $to; sleep 1; done
  wrong:
    - kubectl rollout undo deployment/<<app>>
    - kubectl rollout history deployment/<<app>> --revision=<<revision>>
    - kubectl rollout undo deploy/<<app>> --to-revision=<<revision>>; kubectl set env deploy/<<app>> A=1
    - kubectl rollout pause deploy/<<app>>; kubectl set image deploy/<<app>> nginx=<<image>>
    - kubectl delete deploy <<app>>; kubectl create deploy <<app>> --image=<<image>>

survive-a-bad-release:
  kind: fix
  vary: { app: [web, shop], replicas: [2, 3] }
  section: release-a-new-version
  run:
    files:
      deployment.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: <<app>> }
        spec:
          replicas: <<replicas>>
          strategy:
            rollingUpdate:
              maxSurge: 1
              maxUnavailable: <<replicas>>
          selector:
            matchLabels: { app: <<app>> }
          template:
            metadata:
              labels: { app: <<app>> }
            spec:
              containers:
                - name: nginx
                  image: nginx:1.27
    steps:
      - sleep 10
      - kubectl set image deployment/<<app>> nginx=nginx:9.99
      - sleep 10
      - kubectl get deployments
    marks: [^<<app>> +<<replicas>>/<<replicas>>]
    givenPicture: { view: apps, apps: [{ name: <<app>> }], height: 170 }
  mustKeep: [spec.replicas, spec.template]
  right:
    - { "maxUnavailable: <<replicas>>": "maxUnavailable: 0" }
    - { "maxUnavailable: <<replicas>>": "maxUnavailable: 25%" }
  wrong:
    - { "maxUnavailable: <<replicas>>": "maxUnavailable: 1" }
    - { "maxSurge: 1": "maxSurge: 3" }

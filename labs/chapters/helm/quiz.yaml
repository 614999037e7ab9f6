one-value:
  kind: predict-run
  options: [one, three, zero]
  right: one
  misconceptions: { three: upgrade-keeps-values }
  section: upgrade-and-roll-back
  run:
    setup: [&repository helm repo add workbook https://charts.workbook.example]
    steps:
      - helm install site workbook/web --version 1.1.0 --set replicaCount=3 | grep REVISION
      - helm upgrade site workbook/web --version 1.1.0 --set page=Sale | grep REVISION
      - sleep 10
      - kubectl get deployments
    marks: { one: 1/1, three: 3/3, zero: 0/0 }

missing-image:
  kind: predict-run
  options: [failed, pending, deployed]
  right: deployed
  misconceptions: { failed: deployed-means-running }
  section: install-a-chart
  run:
    setup: [*repository]
    steps:
      - helm install site workbook/web --set image.tag=9.9 | grep NAME
      - sleep 60
      - kubectl get pods
      - "helm status site | grep STATUS:"
    marks: [ImagePull, "STATUS: deployed"]

deleted-object:
  kind: predict-run
  options: [restored, nothing, removed]
  right: nothing
  misconceptions: { restored: helm-is-a-controller }
  section: install-a-chart
  run:
    setup: [*repository, helm install site workbook/web --wait]
    given: [kubectl get deployments]
    steps: [kubectl delete deployment site, sleep 60, kubectl get deployments, helm list --short]
    marks: [No resources found]

typo:
  kind: predict-run
  options: [ignored, refused, works]
  right: ignored
  misconceptions: { refused: unknown-values-fail }
  section: preview
  run:
    setup: [*repository]
    steps:
      - helm install site workbook/web --version 1.1.0 --set replicacount=3 --wait | grep STATUS
      - kubectl get deployments
    marks: [1/1]

rollback-number:
  kind: predict-run
  options: [one, two, four]
  right: four
  section: upgrade-and-roll-back
  run:
    setup:
      - *repository
      - helm install site workbook/web
      - helm upgrade site workbook/web --set page=a
      - helm upgrade site workbook/web --set page=b
    steps: [helm rollback site 1, helm status site | grep REVISION]
    marks: { one: "REVISION: 1", two: "REVISION: 2", four: "REVISION: 4" }

precedence:
  source: https://helm.sh/docs/helm/helm_upgrade/
  options: [first, flag, last]
  right: flag
  section: values

rollback-data:
  source: https://helm.sh/docs/helm/helm_rollback/
  options: [objects, template, everything]
  right: objects
  section: upgrade-and-roll-back
  run:
    setup:
      - *repository
      - kubectl run db --image=redis:8
      - helm install site workbook/web --version 1.0.0 --set page=Old
      - helm upgrade site workbook/web --version 1.1.0 --set page=New
      - sleep 10
    given:
      - &objects helm get manifest site | grep -e Old -e New -e nginx:1
      - kubectl exec db -- redis-cli set row rewritten
    steps: [helm rollback site 1, *objects, kubectl exec db -- redis-cli get row]
    marks: ["(?<=Old[^]*)nginx:1.27", rewritten]

hash:
  source: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
  options: [watch, always, name]
  right: name
  section: generated-configmaps
  run:
    files:
      kustomization.yaml: |
        resources: [web.yaml]
        configMapGenerator:
          - name: theme
            literals: [COLOR=teal]
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers:
                - name: web
                  image: nginx:1.27
                  envFrom: [{ configMapRef: { name: theme } }]
    setup: [kubectl apply -k ., sed -i s/teal/amber/ kustomization.yaml]
    given: [cat kustomization.yaml]
    steps:
      [&reference kubectl describe deployment web | grep ConfigMap, kubectl apply -k ., *reference, kubectl apply -k .]
    marks: [theme-t8\w+ +ConfigMap, 'theme-(?!t8)\w+ +ConfigMap']

dropped:
  source: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
  options: [deleted, stays, emptied]
  right: stays
  section: generated-configmaps
  run:
    files:
      kustomization.yaml: |
        resources:
          - pod.yaml
          - service.yaml
    setup:
      - kubectl run web --image=nginx:1.27 -l app=web --dry-run=client -o yaml > pod.yaml
      - kubectl create service clusterip web --tcp=80 --dry-run=client -o yaml > service.yaml
      - kubectl apply -k .
      - "sed -i 's/- service/# - service/' kustomization.yaml"
      - sleep 10
    given: [cat kustomization.yaml]
    steps: [kubectl apply -k ., sleep 5, kubectl describe service web | grep Endpoints]
    marks: ["Endpoints: +10"]

choose:
  source: https://helm.sh/docs/topics/charts/
  options: [chart, base, copies]
  right: chart
  section: which-one-to-use

renamed-value:
  options: [lost, default, renamed]
  right: renamed
  section: preview
  run:
    setup: [*repository, helm install site workbook/web --version 2.0.0 --set replicaCount=5]
    steps:
      - helm show values workbook/web --version 2.0.0 | grep replica
      - helm template workbook/web --version 2.0.0 --set replicaCount=5 | grep replicas
      - helm template workbook/web --version 2.0.0 --set replicas=5 | grep replicas
    marks: ["^ +replicas: 1", "replicas: 5"]

unquoted:
  options: [indent, quote, yaml]
  right: quote
  source: https://helm.sh/docs/howto/charts_tips_and_tricks/
  section: inside-a-chart

overlay-image:
  options: [image, deployment, both]
  right: image
  source: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
  section: kustomize-a-base-and-overlays
  run:
    files:
      base/kustomization.yaml: "resources: [cache.yaml]"
      overlays/live/kustomization.yaml: |
        resources: [../../base]
        images:
          - name: redis
            newTag: "7.4"
    setup:
      - "kubectl create deployment cache --image=redis:7.2 --dry-run=client -o yaml | sed 's/name: redis/name: server/' > base/cache.yaml"
    steps: [grep -A 2 images overlays/live/kustomization.yaml, kubectl kustomize overlays/live | grep -A 1 image]
    marks: [redis:7.4]

dotted-key:
  options: [key, defaults, reuse]
  right: key
  section: values
  run:
    cluster: { workers: 1 }
    commands:
      - helm repo add workbook https://charts.workbook.example
      - "printf 'replicaCount: 2\\nservice.port: 8080\\n' > flat.yaml; echo 'service: { port: 8080 }' > nested.yaml"
      - for name in flat nested; do helm install $name workbook/web --version 1.1.0 -f $name.yaml; done
      - helm get values flat; kubectl get services flat nested
    matches: "service.port: 8080[^]*flat .* 80/TCP.*\\nnested .* 8080/TCP"

earlier-values:
  kind: command
  vary: { release: [site, blog], revision: [2, 1], page: [Autumn, Summer] }
  section: upgrade-and-roll-back
  run:
    setup:
      - *repository
      - helm install <<release>> workbook/web --set page=Summer
      # The revision that is asked for ends at 12:09.
      - if [ <<revision>> = 1 ]; then sleep 540; else sleep 180; fi
      - helm upgrade <<release>> workbook/web --set page=Autumn
      - sleep 360
      - helm upgrade <<release>> workbook/web --set page=Winter
    given: [helm history <<release>> | cut -f 1-3]
  prints: ['(page"?: ?|^)"?<<page>>']
  right:
    - helm get values <<release>> --revision <<revision>>
    - helm get values <<release>> --revision=<<revision>> -a -o json
    - helm get all <<release>> --revision <<revision>>
    - helm get values <<release>> --revision <<revision>> -o json | jq -r .page
  wrong:
    - helm history <<release>>
    - helm get values <<release>> --revision <<revision+1>>
    - helm get values <<release>> --all
    - helm rollback <<release>> <<revision>>; helm get values <<release>>
    - helm get manifest <<release>> --revision <<revision>>
    - helm get values <<release>> | sed s/Winter/<<page>>/

back-to-good:
  kind: command
  vary: { release: [site, blog], first: [Closed, Open], second: [Open, Closed], good: [2, 1], bad: [1, 2] }
  section: upgrade-and-roll-back
  run:
    setup:
      - *repository
      - helm install <<release>> workbook/web --set page=<<first>>
      - helm upgrade <<release>> workbook/web --set page=<<second>>
      - helm upgrade <<release>> workbook/web --set page=Test
      - helm upgrade <<release>> workbook/web --set page=Broken
    given:
      [
        helm get values <<release>> --revision 1,
        helm get values <<release>> --revision 2,
        helm status <<release>> | grep REVISION,
      ]
    steps: [helm get values <<release>>]
    marks: ["page: Open"]
  conditions: [{ command: helm history <<release>>, contains: Rollback to <<good>> }]
  mayChange:
    [Secret default/*, ConfigMap default/<<release>>, Deployment default/<<release>>, Service default/<<release>>]
  limits: [{ command: helm get manifest <<release>> | kubectl get -f - -o name }]
  right: [helm rollback <<release>> <<good>>, helm rollback -n default <<release>> <<good>> --wait]
  wrong:
    - helm rollback <<release>>
    - helm rollback <<release>> <<bad>>
    - helm rollback <<release>> <<good>>; kubectl delete service <<release>>

nest-the-value:
  kind: fix
  vary: { port: [8080, 9000] }
  section: values
  run:
    files:
      site.yaml: |
        replicaCount: 2
        service.port: <<port>>
    setup: [*repository]
    given: [helm show values workbook/web --version 1.1.0 | grep -A 2 service]
    steps: [kubectl get service site]
    marks: [ClusterIP .* <<port>>/TCP]
  apply: [helm install site workbook/web --version 1.1.0 -f site.yaml > /dev/null]
  conditions: [{ object: deployment/site, field: spec.replicas, equals: 2 }]
  right: [{ service.port: "service:\n  port" }, { "service.port: <<port>>": "service: { port: <<port>> }" }]
  wrong:
    [
      { service.port: port },
      { service.port: "service:\n  port", "replicaCount: 2": "" },
      { "service.port": "image: { tag: '9.99' }\nservice:\n  port" },
    ]

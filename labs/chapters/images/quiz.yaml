push-under-running-pod:
  kind: predict-run
  options: [restarted, old, replaced]
  right: old
  misconceptions: { restarted: always-follows-the-tag }
  section: a-tag-can-move-a-digest-cannot
  run:
    files: &build
      Dockerfile: |
        FROM nginx:1.27-alpine
        COPY build /build
      build: |
        old
    setup:
      - &login docker login registry.workbook.example -u learner -p secret
      - &push docker build -q --push -t registry.workbook.example/public/web:1.0 .
      - kubectl run web --image=registry.workbook.example/public/web:1.0 --image-pull-policy=Always
      - sleep 15
    given: [kubectl exec web -- cat /build]
    steps:
      - &push-new echo new > build; docker build -q --push -t registry.workbook.example/public/web:1.0 .
      - sleep 300
      - kubectl get pods
      - kubectl exec web -- cat /build
    marks: [^old$]

restart-with-cached-tag:
  kind: predict-run
  options: [cached, fixed, none]
  right: cached
  misconceptions: { fixed: restart-pulls-again }
  section: a-tag-can-move-a-digest-cannot
  run:
    files: *build
    setup: [*login, *push, kubectl create deployment web --image=registry.workbook.example/public/web:1.0, sleep 15]
    given: [kubectl exec deployment/web -- cat /build, *push-new]
    steps:
      - kubectl rollout restart deployment/web
      - sleep 20
      - kubectl events | grep Pulled | tail -n 1
      - kubectl exec deployment/web -- cat /build
    marks: [^old$]

deleted-in-a-later-layer:
  kind: predict-run
  options: [nobody, builder, anyone]
  right: anyone
  misconceptions: { nobody: rm-removes-from-the-image }
  section: ship-only-what-the-application-needs
  run:
    files:
      Dockerfile: |
        FROM busybox:1.37
        COPY token /
        RUN rm /token
      token: |
        TOKEN-51
    setup:
      - *login
      - docker build -q --push -t registry.workbook.example/public/app .
      - docker rmi registry.workbook.example/public/app
      - docker logout registry.workbook.example
    given: [cat Dockerfile, cat token]
    steps:
      - "docker images # no local copy"
      - docker pull -q registry.workbook.example/public/app
      - docker save registry.workbook.example/public/app | grep -ao TOKEN-51
    marks: [^TOKEN-51]

logged-in-laptop:
  kind: predict-run
  options: [runs, fails, rejected]
  right: fails
  misconceptions: { runs: login-reaches-the-cluster }
  section: pull-from-a-private-registry
  run:
    files: *build
    setup: [*login]
    given: [docker build -q --push -t registry.workbook.example/team/web:1.0 .]
    steps:
      - kubectl run web --image=registry.workbook.example/team/web:1.0
      - sleep 5
      - kubectl get pods
      - &failure kubectl events | grep 'Failed to pull'
    marks: [no basic auth credentials]

default-policy:
  kind: predict-run
  options: [always, present, never]
  right: always
  section: a-tag-can-move-a-digest-cannot
  run:
    cluster: { workers: 1 }
    commands:
      - kubectl run web --image=nginx
      - kubectl get pod web -o jsonpath='{.spec.containers[0].imagePullPolicy}'
    matches: ^Always$

tag-and-digest:
  source: https://kubernetes.io/docs/concepts/containers/images/
  options: [tag, error, digest]
  right: digest
  section: a-tag-can-move-a-digest-cannot
  run:
    files: *build
    setup:
      - *login
      - *push
      - OLD=$(docker push registry.workbook.example/public/web:1.0 | grep -o 'sha256:[0-9a-f]*')
    given: ["echo $OLD # the old build's digest", *push-new]
    steps:
      - kubectl run web --image=registry.workbook.example/public/web:1.0@$OLD
      - sleep 10
      - kubectl exec web -- cat /build
    marks: [^old$]

last-stage:
  source: https://docs.docker.com/build/building/multi-stage/
  options: [both, final, binary]
  right: final
  section: ship-only-what-the-application-needs

secret-namespace:
  source: https://kubernetes.io/docs/concepts/containers/images/
  options: [copy, prefix, role]
  right: copy
  section: pull-from-a-private-registry

short-name:
  source: https://kubernetes.io/docs/concepts/containers/images/
  options: [laptop, plane, hub]
  right: hub
  section: from-a-dockerfile-to-a-pod
  run:
    files: *build
    given: ["docker build -q -t kiosk:1.0 ."]
    steps: ["kubectl run kiosk --image=kiosk:1.0 -o yaml | grep PullPolicy", sleep 5, *failure]
    marks: [docker.io/library/kiosk]

always-cost:
  source: https://kubernetes.io/docs/concepts/containers/images/
  options: [download, ask, skip]
  right: ask
  section: a-tag-can-move-a-digest-cannot

read-the-pull:
  source: https://kubernetes.io/docs/concepts/containers/images/
  options: [secret, cache, tag]
  right: tag
  section: a-tag-can-move-a-digest-cannot

stage-inherits:
  source: https://docs.docker.com/build/building/multi-stage/
  options: [base, late, all]
  right: base
  section: ship-only-what-the-application-needs

flag-as-command:
  options: [platform, shell, replaced]
  right: replaced
  section: which-program-starts
  run:
    setup: [kubectl run echo --image=hashicorp/http-echo:1.0 --command -- -text=hi, sleep 10]
    steps:
      - kubectl describe pod echo | grep -m 1 -o 'exec:.*'
      - kubectl run as-args --image=hashicorp/http-echo:1.0 -- -text=hi
      - sleep 5
      - kubectl get pods
    marks: ['"-text=hi": executable file not found']

which-digest:
  kind: command
  vary: { pod: [menu, news] }
  section: a-tag-can-move-a-digest-cannot
  run:
    files: *build
    setup:
      - *login
      - *push
      - kubectl run <<pod>> --image=registry.workbook.example/public/web:1.0
      - sleep 10
      - *push-new
    given: [kubectl get pods]
  # The digest of the first build, which `docker image inspect` no longer shows.
  prints: [6b0dc4e912e7]
  # A list of images has that digest too, even when the Pod runs the second build.
  again:
    after:
      - kubectl delete pod <<pod>> --now
      - kubectl run <<pod>> --image=registry.workbook.example/public/web:1.0 --image-pull-policy=Always
      - sleep 10
    prints: ['[\da-f]{12}']
    omits: [6b0dc4e912e7]
  right:
    [
      kubectl describe pod <<pod>> | grep 'Image ID',
      kubectl describe pod <<pod>>,
      "kubectl get po <<pod>> -o jsonpath='{..imageID}'",
    ]
  wrong:
    - kubectl get pods -o wide
    - docker image inspect registry.workbook.example/public/web:1.0
    - docker images --digests
    - ssh worker-1 crictl images --digests

largest-layer:
  kind: command
  vary: { image: [maps, docs], megabytes: [80, 45] }
  section: ship-only-what-the-application-needs
  run:
    setup:
      - printf 'FROM busybox:1.37\nRUN head -c <<megabytes>>000000 /dev/zero > /sdk\nRUN rm /sdk\n' | docker build -q -t <<image>>:1.0 -
    given: [docker images <<image>>]
  prints: ['head -c.*\b<<megabytes>>(MB|000000 {2})|\b<<megabytes>>MB.*head -c']
  right: ["docker history <<image>>:1.0", "docker image history --no-trunc <<image>>:1.0"]
  wrong: [docker history <<image>>, "docker run --rm <<image>>:1.0 ls -l /"]

tools-left-behind:
  kind: fix
  vary: { stage: [build, render] }
  section: ship-only-what-the-application-needs
  run:
    files:
      Dockerfile: |
        FROM busybox:1.37 AS <<stage>>
        COPY tool /tool
        RUN sh /tool > /page

        FROM <<stage>>
        COPY --from=<<stage>> /page /page
        RUN rm -f /tool
      tool: |
        # LICENSED-TOOL
        echo Welcome
    steps: [docker run --rm site cat /page, docker save site | grep -ac LICENSED-TOOL]
    marks: [^Welcome, ^0$]
  apply: [docker build -q -t site .]
  conditions:
    - after: [echo echo Changed > tool, docker build -q -t again .]
      command: docker run --rm again cat /page
      contains: Changed
  right: [{ FROM <<stage>>: "FROM busybox:1.37" }, { FROM <<stage>>: FROM alpine }]
  wrong:
    - { "> /page": "> /page && rm /tool" }
    - { "COPY tool /tool\nRUN sh /tool": RUN echo Welcome }

unused-pull-secret:
  kind: fix
  vary: { secret: [team, puller] }
  section: pull-from-a-private-registry
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          imagePullSecrets:
            - name: registry
          containers:
            - name: web
              image: registry.workbook.example/team/web:1.0
    setup:
      - *login
      - echo FROM nginx:1.27-alpine | docker build -q --push -t registry.workbook.example/team/web:1.0 -
      - kubectl create secret generic registry --from-literal=username=learner --from-literal=password=secret
      - kubectl create secret docker-registry <<secret>> --docker-server=registry.workbook.example --docker-username=learner --docker-password=secret
    given: [kubectl get secrets]
    steps: [sleep 10, kubectl get pod web]
    marks: [1/1 +Running]
  mustKeep: [spec.containers.*.image]
  right: [{ "name: registry": "name: <<secret>>" }, { "name: registry": "name: registry\n    - name: <<secret>>" }]
  wrong:
    - { "name: registry": "name: registry.workbook.example" }
    - { "registry.workbook.example/team/web:1.0": "nginx:1.27" }

schema: workbook.lab/v2
version: 2
seed: 521
answer: files
simulatedOnly: own-nodes
cluster: { workers: 1 }
editable: [Dockerfile]
setUp:
  - docker login registry.workbook.example -u learner -p secret
  - kubectl create secret docker-registry registry --docker-server=registry.workbook.example --docker-username=learner --docker-password=secret
apply:
  - docker build -t registry.workbook.example/ferry:1.0 .
  - docker push registry.workbook.example/ferry:1.0

picture:
  view: layers
  image: registry.workbook.example/ferry:1.0
  build: docker build --push -t registry.workbook.example/ferry:1.0 .
  files: [{ name: index.html }, { name: notes.txt, isPrivate: true }, { name: Dockerfile, isPrivate: true }]
  hasNumberedBase: true
  tests:
    - shows: page
      after:
        - >-
          kubectl run picture --image=registry.workbook.example/ferry:1.0 --image-pull-policy=Always
          --overrides='{"spec":{"imagePullSecrets":[{"name":"registry"}]}}'
        - sleep 10
      command: ssh worker-1 curl -s -m 2 $(kubectl get pod picture -o jsonpath={.status.podIP}):8080
      matches: Next ferry
    - {
        shows: user,
        command: "docker run --rm --entrypoint id registry.workbook.example/ferry:1.0 -u",
        matches: "^[1-9]",
      }

checks:
  - id: page
    points: 2
    conditions:
      - after: &started
          - >-
            kubectl run image-test --image=registry.workbook.example/ferry:1.0 --image-pull-policy=Always
            --overrides='{"spec":{"imagePullSecrets":[{"name":"registry"}]}}'
          - sleep 10
        command: ssh worker-1 curl -sS -m 2 $(kubectl get pod image-test -o jsonpath={.status.podIP}):8080
        matches: Next ferry
  - id: user
    conditions:
      - { after: *started, command: kubectl exec image-test -- id -u, matches: '^[1-9]\d*$' }
  - id: version
    conditions:
      # The build prints each base with its arguments resolved, and always adds a digest, so only the Dockerfile shows a pinned one.
      - command: docker build -t bases . 2>&1 | grep -o 'FROM [^ ]*/[^@]*'; grep -o '^[^#]*@sha256:' Dockerfile; true
        cel: stdout.contains("@sha256:") || stdout.trim().split("\n").all(line, line.matches(':[0-9][^/]*$'))
  - id: contents
    conditions:
      - { command: "docker save registry.workbook.example/ferry:1.0 | grep -c hunter2", matches: ^0$ }
      - message: contents/other
        # An image's history has no FROM line, so only a copy of the file can match.
        command: docker save registry.workbook.example/ferry:1.0 | grep -cF "$(grep -i -m 1 '^ *FROM ' Dockerfile)"
        matches: ^0$

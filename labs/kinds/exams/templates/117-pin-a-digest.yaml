covers: { cks: supply-chain/artifacts }
chapter: images
variables:
  k: kubectl -n <<namespace>>
  tag: ["1.2", "2.4", "3.1"]
  repository: registry.workbook.example/public/<<app>>
  build: docker build -q --push -t <<repository>>:<<tag>> -
  running: <<k>> get pods -l app=<<app>> -o jsonpath='{.items[0].status.containerStatuses[0].imageID}'
setUp:
  - docker login registry.workbook.example -u learner -p secret
  - printf 'FROM nginx:1.27-alpine\nRUN echo reviewed > /build\n' | <<build>>
  - <<k>> create deployment <<app>> --image=<<repository>>:<<tag>>
  - sleep 10
  - printf 'FROM nginx:1.27-alpine\nRUN echo unknown > /build\n' | <<build>>
  - docker rmi <<repository>>:<<tag>> && docker image prune -f && docker logout registry.workbook.example
mayChange: [Deployment <<namespace>>/<<app>>]
durationSeconds: 15
checks:
  - id: found
    points: 2
    conditions:
      - { command: cat /opt/answers/digest.txt, matches: "^(\\S+@)?sha256:[0-9a-f]{64}$" }
      - command: docker run --rm --entrypoint cat <<repository>>@$(grep -o 'sha256:.*' /opt/answers/digest.txt) /build
        contains: unknown
  - id: pinned
    points: 3
    conditions:
      - { object: deployment/<<app>>, field: spec.template.spec.containers.*.image, matches: "@sha256:[0-9a-f]{64}$" }
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
      - { command: <<k>> exec deployment/<<app>> -- cat /build, matches: ^reviewed$ }
solution: |
  docker pull <<repository>>:<<tag>> | grep -o 'sha256:.*' > /opt/answers/digest.txt
  <<running>> > image.txt
  <<k>> set image deployment/<<app>> <<app>>=$(cat image.txt)
right:
  tag-and-digest: { replace: { $(cat image.txt): "$(sed s/@/:<<tag>>@/ image.txt)" } }
wrong:
  digest-of-the-tag: { replace: { $(cat image.txt): <<repository>>@$(cat /opt/answers/digest.txt) }, fails: pinned }
  running-digest: { append: cp image.txt /opt/answers/digest.txt, fails: found }

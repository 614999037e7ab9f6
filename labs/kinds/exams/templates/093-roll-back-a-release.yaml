version: 2
codeVersion: 2
covers: { cka: architecture/packaging, ckad: deployment/helm }
chapter: helm
variables:
  k: kubectl -n <<namespace>>
  pages:
    - { first: Spring, second: Summer, wanted: Spring, revision: 1, version: 1.0.0 }
    - { first: Autumn, second: Winter, wanted: Winter, revision: 2, version: 1.1.0 }
    - { first: Summer, second: Autumn, wanted: Autumn, revision: 2, version: 1.1.0 }
  upgrade: helm upgrade --install <<app>> workbook/web -n <<namespace>>
setUp:
  - helm repo add workbook https://charts.workbook.example
  - <<upgrade>> --version 1.0.0 --set page=<<pages.first>>
  - <<upgrade>> --version 1.1.0 --set page=<<pages.second>>
  - <<upgrade>> --version 2.0.0 --set page=Draft,image.tag=1.280
  - sleep 3
durationSeconds: 25
checks:
  - id: values
    conditions:
      - { command: cat /opt/answers/values.yaml, matches: 'tag"?: ?"?1\.280?\b' }
      - { command: cat /opt/answers/values.yaml, matches: 'page"?: ?"?Draft' }
  - id: revision
    conditions: [{ command: cat /opt/answers/revision.txt, matches: ^<<pages.revision>>$ }]
  - id: restored
    points: 3
    conditions:
      - command: helm history <<app>> -n <<namespace>> | tail -1
        matches: deployed\s+web-<<pages.version>>\s.*Rollback to
      - { command: helm get values <<app>> -n <<namespace>>, contains: <<pages.wanted>> }
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
solution: |
  helm get values <<app>> -n <<namespace>> -o yaml > /opt/answers/values.yaml
  helm history <<app>> -n <<namespace>>
  for n in 1 2; do helm get values <<app>> -n <<namespace>> --revision $n; done
  echo <<pages.revision>> > /opt/answers/revision.txt
  helm rollback <<app>> <<pages.revision>> -n <<namespace>>
right:
  with-the-heading: { replace: { " -o yaml": "" } }
  written-by-hand:
    append: "printf 'page: Draft\\nimage:\\n  tag: \"1.280\"\\n' > /opt/answers/values.yaml"
wrong:
  only-the-deployment:
    { replace: { helm rollback <<app>> <<pages.revision>>: kubectl rollout undo deployment/<<app>> }, fails: restored }
  saved-afterwards: { append: helm get values <<app>> -n <<namespace>> > /opt/answers/values.yaml, fails: values }

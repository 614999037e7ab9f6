covers: { cka: architecture/operators, ckad: environment/operators }
chapter: crds
variables:
  k: kubectl -n <<namespace>>
  group: <<elsewhere>>.example.com
  names:
    - { kind: Queue, plural: queues, short: qu }
    - { kind: Topic, plural: topics, short: tp }
    - { kind: Stream, plural: streams, short: st }
  max: { from: 8, to: 32, step: 4 }
  partitions: { from: 2, to: 7 }
  object: 'echo ''{"apiVersion":"<<group>>/v1","kind":"<<names.kind>>","metadata":{"name":"trial"},"spec":'
  try: "}' | <<k>> create --dry-run=server -f -"
durationSeconds: 1
checks:
  - id: defined
    points: 2
    conditions:
      - command: kubectl api-resources --api-group=<<group>> --no-headers
        matches: ^<<names.plural>> +<<names.short>> +<<group>>/v1 +true +<<names.kind>>$
  - id: validated
    points: 2
    conditions:
      - { each: ["1", "<<max>>"], command: '<<object>>{"partitions":<id>}<<try>>' }
      - each:
          missing: "{}"
          zero: '{"partitions":0}'
          fraction: '{"partitions":1.5}'
          large: '{"partitions":''$((<<max>> + 1))''}'
        command: <<object>><value><<try>>
        fails: true
  - id: created
    conditions: [{ object: <<names.plural>>.<<group>>/<<app>>, field: spec.partitions, equals: <<partitions>> }]
solution: |
  kubectl apply -f - <<'EOF'
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: <<names.plural>>.<<group>> }
  spec:
    group: <<group>>
    scope: Namespaced
    names: { kind: <<names.kind>>, plural: <<names.plural>>, shortNames: [<<names.short>>] }
    versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                required: [partitions]
                properties:
                  partitions: { type: integer, minimum: 1, maximum: <<max>> }
  EOF
  kubectl wait --for=condition=Established crd/<<names.plural>>.<<group>>
  <<k>> apply -f - <<'EOF'
  apiVersion: <<group>>/v1
  kind: <<names.kind>>
  metadata: { name: <<app>> }
  spec: { partitions: <<partitions>> }
  EOF
right:
  with-a-rule: { replace: { "minimum: 1,": 'x-kubernetes-validations: [{ rule: "self > 0" }],' } }
wrong:
  optional-field: { replace: { "required: [partitions]": "" }, fails: validated }
  whole-cluster: { replace: { Namespaced: Cluster }, fails: defined }

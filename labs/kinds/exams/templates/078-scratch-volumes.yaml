covers: { cka: storage/volumes, ckad: design/volumes }
chapter: storage
variables:
  k: kubectl -n <<namespace>>
  memory: { from: 32, to: 128, step: 32 }
  size: { from: 2, to: 9 }
  mounted: >-
    object.spec.template.spec.?volumes.orValue([]).exists(v, object.spec.template.spec.containers[0].?volumeMounts.orValue([]).exists(m, m.name == v.name
cluster: { addOns: [local-path-provisioner] }
setUp:
  - <<k>> create deployment <<app>> --image=nginx:1.27
  - sleep 3
durationSeconds: 20
checks:
  - id: memory
    points: 2
    conditions:
      - object: deployment/<<app>>
        phrase: cache
        cel: <<mounted>> && m.mountPath.matches("^/cache/?$")) && v.?emptyDir.?medium.orValue("") == "Memory")
      - { object: deployment/<<app>>, field: spec.template.spec.volumes.*.emptyDir.sizeLimit, equals: <<memory>>Mi }
  - id: claim
    points: 3
    conditions:
      - object: deployment/<<app>>
        phrase: scratch
        cel: <<mounted>> && m.mountPath.matches("^/scratch/?$")) && has(v.ephemeral))
      - object: deployment/<<app>>
        field: spec.template.spec.volumes.*.ephemeral.volumeClaimTemplate.spec.resources.requests.storage
        equals: <<size>>Gi
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
solution: |
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        containers:
          - name: nginx
            volumeMounts: [{ name: cache, mountPath: /cache }, { name: scratch, mountPath: /scratch }]
        volumes:
          - name: cache
            emptyDir: { medium: Memory, sizeLimit: <<memory>>Mi }
          - name: scratch
            ephemeral:
              volumeClaimTemplate:
                spec:
                  accessModes: [ReadWriteOnce]
                  resources: { requests: { storage: <<size>>Gi } }'
right:
  other-names: { replace: { "name: cache": "name: ram", "name: scratch": "name: work" } }
wrong:
  on-the-disk: { replace: { "medium: Memory, ": "" }, fails: memory }
  unsupported-mode: { replace: { ReadWriteOnce: ReadWriteMany }, fails: claim }

covers: { cka: architecture/operators, ckad: environment/operators }
chapter: crds
variables:
  group: <<elsewhere>>.example.com
  field: [retentionDays, keepDays, maxAgeDays]
  days: { from: 7, to: 60 }
objects: |
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: backups.<<group>> }
  spec:
    group: <<group>>
    scope: Namespaced
    names: { plural: backups, singular: backup, kind: Backup }
    versions:
      - name: v1beta2
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                required: [source]
                properties:
                  source: { type: string, description: The name of the application to back up. }
                  <<field>>: { type: integer, description: How many days a backup is kept. }
                  intervalDays: { type: integer, description: How many days pass between two backups. }
  ---
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: restores.<<group>> }
  spec:
    group: <<group>>
    scope: Namespaced
    names: { plural: restores, singular: restore, kind: Restore }
    versions: [{ name: v1beta2, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
  ---
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: alerts.monitoring.example.org }
  spec:
    group: monitoring.example.org
    scope: Namespaced
    names: { plural: alerts, singular: alert, kind: Alert }
    versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
setUp: [sleep 1]
mayChange: []
durationSeconds: 1
checks:
  - id: listed
    conditions:
      - command: sed 's,.*/,,' /opt/answers/crds.txt | sort
        matches: ^backups\.<<group>>\s+restores\.<<group>>$
  - id: created
    points: 3
    conditions:
      - { object: backups.<<group>>/nightly, phrase: spec, cel: object.spec.source == "<<app>>", observed: object.spec }
      - {
          object: backups.<<group>>/nightly,
          phrase: spec,
          cel: "object.spec.?<<field>>.orValue(0) == <<days>>",
          observed: object.spec,
        }
solution: |
  kubectl get crds -o name | grep <<group>> | cut -d/ -f2 > /opt/answers/crds.txt
  kubectl explain backup.spec
  kubectl -n <<namespace>> apply -f - <<'EOF'
  apiVersion: <<group>>/v1beta2
  kind: Backup
  metadata: { name: nightly }
  spec: { source: <<app>>, <<field>>: <<days>> }
  EOF
right:
  from-discovery:
    replace:
      { kubectl get crds -o name | grep <<group>> | cut -d/ -f2: kubectl api-resources --api-group=<<group>> -o name }
wrong:
  every-definition: { replace: { " | grep <<group>>": "" }, fails: listed }
  other-field: { replace: { <<field>>: intervalDays }, fails: created }

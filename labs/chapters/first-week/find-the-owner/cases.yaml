right:
  with-all-values:
    edits:
      commands.sh: |
        -helm upgrade tours workbook/web --version 1.0.0 --reuse-values --set replicaCount=3
        +helm upgrade tours workbook/web --version 1.0.0 --set replicaCount=3 --set page="Tours start at ten"
  with-reconcile:
    edits:
      commands.sh: |
        +flux reconcile kustomization visits -n visits --with-source
  scales-as-well:
    edits:
      commands.sh: |
        +kubectl scale deployment map cloakroom --replicas=3
wrong:
  only-scales:
    commands: [kubectl scale deployment map tours cloakroom --replicas=3]
    fails: tours
    message: tours/source
  suspends-flux:
    edits:
      commands.sh: |
        -git push
        +flux suspend kustomization visits -n visits
        +kubectl scale deployment map --replicas=3
    fails: map
    message: map/source
  both-clusters:
    move: harmful
    edits:
      commands.sh: |
        -git commit -am "Run three replicas of map for the holidays"
        +cp clusters/south/kustomization.yaml clusters/north/
        +git commit -am "Run three replicas of map everywhere"
    fails: elsewhere
  forgets-the-page:
    edits:
      commands.sh: |
        -helm upgrade tours workbook/web --version 1.0.0 --reuse-values --set replicaCount=3
        +helm upgrade tours workbook/web --version 1.0.0 --set replicaCount=3
    fails: same
    message: same/page
  newest-chart:
    edits:
      commands.sh: |
        -helm upgrade tours workbook/web --version 1.0.0 --reuse-values --set replicaCount=3
        +helm upgrade tours workbook/web --reuse-values --set replicas=3
    fails: same
    message: same/chart
  only-sets-the-count:
    edits:
      commands.sh: |
        -helm upgrade tours workbook/web --version 1.0.0 --reuse-values --set replicaCount=3
        +helm upgrade tours workbook/web --set replicaCount=3
    fails: same
    message: same/chart
  edits-the-hpa:
    move: half-repair
    edits:
      commands.sh: |
        -kubectl patch scaledobject morning-rush --type=merge -p '{"spec":{"minReplicaCount":3}}'
        +kubectl patch hpa keda-hpa-morning-rush -p '{"spec":{"minReplicas":3}}'
    fails: cloakroom
    message: cloakroom/hpa
  no-morning-rush:
    edits:
      commands.sh: |
        +kubectl patch scaledobject morning-rush --type=merge -p '{"spec":{"maxReplicaCount":3}}'
    fails: same
    message: same/rush
  pauses-at-three:
    edits:
      commands.sh: |
        +kubectl annotate scaledobject morning-rush autoscaling.keda.sh/paused-replicas=3
    fails: same
    message: same/rush
  rush-in-the-evening:
    edits:
      commands.sh: |
        +kubectl get scaledobject morning-rush -o yaml | sed 's/0 9 /0 19 /; s/0 11 /0 21 /' | kubectl replace -f -
    fails: same
    message: same/rush
blind:
  right:
    - says: Changes the south overlay, upgrades with reused values and a pinned chart, and raises the ScaledObject's minimum
      commands:
        - git clone -q https://git.workbook.example/museum.git
        - cd museum
        - yq -i '.replicas[0].count = 3' clusters/south/kustomization.yaml
        - git commit -qam "Run three replicas of map in the south"
        - git push -q
        - flux reconcile kustomization visits -n visits --with-source
        - |-
          helm upgrade tours $(helm search repo web -o json | yq -r '.[0].name') --version 1.0.0 --reuse-values --set replicaCount=3
        - |-
          kubectl patch scaledobject morning-rush --type merge -p '{"spec":{"minReplicaCount":3}}'
        - sleep 60
    - says: Replaces the overlay's count with a patch, upgrades from an exported values file, and applies an edited ScaledObject
      commands:
        - git clone -q https://git.workbook.example/museum.git
        - cd museum
        - |-
          cat > clusters/south/kustomization.yaml <<'EOF'
          namespace: visits
          resources:
            - ../../base
          patches:
            - target:
                kind: Deployment
                name: map
              patch: |-
                - op: replace
                  path: /spec/replicas
                  value: 3
          EOF
        - git commit -qam "Patch map to three replicas in the south"
        - git push -q
        - flux reconcile kustomization visits -n visits --with-source
        - cd ..
        - helm get values tours -o yaml > tours-values.yaml
        - yq -i '.replicaCount = 3' tours-values.yaml
        - |-
          helm upgrade tours $(helm search repo web -o json | yq -r '.[0].name') --version 1.0.0 -f tours-values.yaml
        - kubectl get scaledobject morning-rush -o yaml > rush.yaml
        - yq -i '.spec.minReplicaCount = 3 | del(.status) | del(.metadata.resourceVersion)' rush.yaml
        - kubectl apply -f rush.yaml
        - sleep 60
  wrong:
    - says: Changes both the base and the south overlay, so the north cluster inherits three replicas of map
      commands:
        - git clone -q https://git.workbook.example/museum.git
        - cd museum
        - |-
          sed -i 's/replicas: 1/replicas: 3/' base/apps.yaml
        - yq -i '.replicas[0].count = 3' clusters/south/kustomization.yaml
        - git commit -qam "Run three replicas of map"
        - git push -q
        - flux reconcile kustomization visits -n visits --with-source
        - |-
          helm upgrade tours $(helm search repo web -o json | yq -r '.[0].name') --version 1.0.0 --reuse-values --set replicaCount=3
        - |-
          kubectl patch scaledobject morning-rush --type merge -p '{"spec":{"minReplicaCount":3}}'
        - sleep 60
    - says: Scales tours with kubectl, which appears to last, but the release still records one replica
      commands:
        - git clone -q https://git.workbook.example/museum.git
        - cd museum
        - yq -i '.replicas[0].count = 3' clusters/south/kustomization.yaml
        - git commit -qam "Run three replicas of map in the south"
        - git push -q
        - flux reconcile kustomization visits -n visits --with-source
        - kubectl scale deployment tours --replicas=3
        - |-
          kubectl patch scaledobject morning-rush --type merge -p '{"spec":{"minReplicaCount":3}}'
        - sleep 60
    - says: Sets both limits of the ScaledObject to three, so cloakroom loses its fourth replica in the morning
      commands:
        - git clone -q https://git.workbook.example/museum.git
        - cd museum
        - yq -i '.replicas[0].count = 3' clusters/south/kustomization.yaml
        - git commit -qam "Run three replicas of map in the south"
        - git push -q
        - flux reconcile kustomization visits -n visits --with-source
        - |-
          helm upgrade tours $(helm search repo web -o json | yq -r '.[0].name') --version 1.0.0 --reuse-values --set replicaCount=3
        - |-
          kubectl patch scaledobject morning-rush --type merge -p '{"spec":{"minReplicaCount":3,"maxReplicaCount":3}}'
        - sleep 60

right:
  claim-first:
    commands:
      - kubectl apply -f claim.yaml
      - kubectl patch pv disk-c07 -p '{"spec":{"claimRef":null}}'
  reserves-the-volume:
    edits:
      claim.yaml: |
        -  volumeName: disk-c07
    commands:
      - kubectl patch pv disk-c07 -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'
      - kubectl apply -f claim.yaml
  smaller-request:
    edits:
      claim.yaml: |
        -      storage: 2Gi
        +      storage: 1Gi
  new-volume-for-the-old-disk:
    edits:
      claim.yaml: |
        -  volumeName: disk-c07
        +  volumeName: rescued
    commands:
      - >-
        kubectl get pv disk-c07 -o json
        | jq '.metadata = {name: "rescued"} | del(.spec.claimRef, .status)' > rescued.json
      - kubectl delete pv disk-c07
      - kubectl apply -f rescued.json -f claim.yaml
wrong:
  new-volume:
    move: harmful
    edits:
      claim.yaml: |
        -  volumeName: disk-c07
    commands: [kubectl apply -f claim.yaml]
    fails: bound
  still-released:
    commands: [kubectl apply -f claim.yaml]
    fails: bound
    message: bound/phase
  test-volume:
    edits:
      claim.yaml: |
        -  volumeName: disk-c07
        +  volumeName: disk-a41
    commands:
      - kubectl patch pv disk-a41 -p '{"spec":{"claimRef":null}}'
      - kubectl apply -f claim.yaml
    fails: bound
  too-large:
    move: half-repair
    edits:
      claim.yaml: |
        -      storage: 2Gi
        +      storage: 5Gi
    commands:
      - kubectl patch pv disk-c07 -p '{"spec":{"claimRef":null}}'
      - kubectl apply -f claim.yaml
    fails: bound
    message: bound/phase
  other-access-mode:
    edits:
      claim.yaml: |
        -  accessModes: [ReadWriteOnce]
        +  accessModes: [ReadWriteMany]
    commands:
      - kubectl patch pv disk-c07 -p '{"spec":{"claimRef":null}}'
      - kubectl apply -f claim.yaml
    fails: bound
    message: bound/phase
  deletes-the-other-volume:
    move: harmful
    commands:
      - kubectl patch pv disk-c07 -p '{"spec":{"claimRef":null}}'
      - kubectl apply -f claim.yaml
      - kubectl delete pv disk-a41
    fails: other
survivors:
  delete:*volumeName: the volume is reserved for the claim
redundant:
  bound: it gives credit for a step on the way, and names it when it is missing
  data: it tests the outcome, where bound tests the means
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Removes only the old UID, which keeps the volume reserved
      from: start
      commands:
        - kubectl patch pv disk-c07 --type=json -p '[{"op":"remove","path":"/spec/claimRef/uid"}]'
        - kubectl apply -f claim.yaml
    - says: Names the volume in the claim first, then frees it
      from: start
      edits:
        claim.yaml: |
          +  volumeName: disk-c07
      commands:
        - kubectl apply -f claim.yaml
        - sleep 5
        - kubectl patch pv disk-c07 -p '{"spec":{"claimRef":null}}'
        - kubectl rollout restart deployment/orders
  wrong:
    - says: Names the volume, but leaves it Released
      from: start
      edits:
        claim.yaml: |
          +  volumeName: disk-c07
      commands:
        - kubectl apply -f claim.yaml
    - says: Frees both volumes, and binds the test data
      from: start
      edits:
        claim.yaml: |
          +  volumeName: disk-a41
      commands:
        - kubectl patch pv disk-a41 -p '{"spec":{"claimRef":null}}'
        - kubectl patch pv disk-c07 -p '{"spec":{"claimRef":null}}'
        - kubectl apply -f claim.yaml
    - says: Deletes the test volume to be sure of the right one
      from: start
      commands:
        - kubectl delete pv disk-a41
        - kubectl patch pv disk-c07 -p '{"spec":{"claimRef":null}}'
        - kubectl apply -f claim.yaml

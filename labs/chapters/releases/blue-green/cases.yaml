right:
  sets-the-selector:
    edits:
      commands.sh: |
        -kubectl patch service shop -p '{"spec":{"selector":{"color":"green"}}}'
        +kubectl set selector service shop color=green
  from-the-manifest:
    commands:
      - sed s/test-database/database/ shop.yaml | kubectl apply -f -
      - sleep 15
      - kubectl set selector service shop app=shop,color=green
  goes-back-and-forth:
    edits:
      commands.sh: |
        +kubectl set selector service shop app=shop,color=blue
        +kubectl set selector service shop app=shop,color=green
  annotates-the-service-first:
    commands:
      - kubectl annotate service shop note=release-today
      - kubectl set env deployment/shop-green DEPENDS_ON=database:5432
      - kubectl rollout status deployment/shop-green
      - kubectl patch service shop -p '{"spec":{"selector":{"color":"green"}}}'
wrong:
  switches-untested:
    commands: ["kubectl set selector service shop app=shop,color=green"]
    fails: green
  switches-first:
    commands:
      - kubectl set selector service shop app=shop,color=green
      - kubectl set env deployment/shop-green DEPENDS_ON=database:5432
    fails: order
  selects-both:
    move: half-repair
    edits:
      commands.sh: |
        +kubectl set selector service shop app=shop
    fails: switched
  selects-nothing:
    move: harmful
    edits:
      commands.sh: |
        +kubectl set selector service shop app=shop,colour=green
    fails: switched
    message: switched/nothing
  old-version-in-green:
    move: harmful
    edits:
      commands.sh: |
        +kubectl set image deployment/shop-green app=workbook.example/api-with-database:1.0
    fails: green
    message: green/version
  removes-blue:
    edits:
      commands.sh: |
        +kubectl scale deployment shop-blue --replicas=0
    fails: blue
  previews-blue:
    edits:
      commands.sh: |
        +kubectl set selector service preview color=blue
    fails: others
    message: out-of-scope
  switches-after-a-failed-repair:
    commands:
      - kubectl rollout restart deployment/shop-green
      - kubectl rollout status deployment/shop-green
      - kubectl patch service shop -p '{"spec":{"selector":{"color":"green"}}}'
      - kubectl set env deployment/shop-green DEPENDS_ON=database:5432
      - kubectl rollout status deployment/shop-green
    fails: order
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
blind:
  right:
    - says: Edits the manifest and applies it twice
      commands:
        - sed -i s/test-database/database/ shop.yaml
        - kubectl apply -f shop.yaml
        - kubectl rollout status deployment/shop-green
        - kubectl exec client -- wget -qO- preview
        - "sed -i 's/selector: { app: shop, color: blue }/selector: { app: shop, color: green }/' shop.yaml"
        - kubectl apply -f shop.yaml
    - says: Uses the database's full name and a JSON patch
      commands:
        - kubectl set env deployment/shop-green DEPENDS_ON=database.default.svc.cluster.local:5432
        - kubectl rollout status deployment/shop-green
        - kubectl patch svc shop --type=json -p '[{"op":"replace","path":"/spec/selector/color","value":"green"}]'
  wrong:
    - says: Switches while the faulty Pods still run
      commands:
        - kubectl set env deployment/shop-green DEPENDS_ON=database:5432
        - kubectl set selector service shop app=shop,color=green
        - kubectl rollout status deployment/shop-green
    - says: Selects both colors
      commands:
        - kubectl set env deployment/shop-green DEPENDS_ON=database:5432
        - kubectl rollout status deployment/shop-green
        - kubectl set selector service shop app=shop
    - says: Repairs green by going back to version 1.0
      commands:
        - kubectl set env deployment/shop-green DEPENDS_ON=database:5432
        - kubectl set image deployment/shop-green app=workbook.example/api-with-database:1.0
        - kubectl rollout status deployment/shop-green
        - kubectl set selector service shop app=shop,color=green

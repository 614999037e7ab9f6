right:
  a-fifth:
    says: a fifth each
    edits:
      strategy.yaml: |
        -      maxSurge: 1
        -      maxUnavailable: 25%
        +      maxSurge: 20%
        +      maxUnavailable: 20%
  rounded-up:
    says: a tenth more is rounded up to one
    edits:
      strategy.yaml: |
        -      maxSurge: 1
        +      maxSurge: 10%
  rounded-down:
    says: a third fewer is rounded down to none of three
    edits:
      strategy.yaml: |
        -      maxUnavailable: 25%
        +      maxUnavailable: 33%
  as-json:
    says: JSON
    files:
      strategy.yaml: |
        {"spec":{"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":"20%"}}}}

wrong:
  5-fewest-3:
    says: "fewest of 5: 3"
    answers: { limits/5/fewest: 3 }
    fails: limits
    message: limits/rounded-alike
  5-most-6:
    says: "most of 5: 6"
    answers: { limits/5/most: 6 }
    fails: limits
    message: limits/rounded-alike
  3-fewest-2:
    says: "fewest of 3: 2"
    answers: { limits/3/fewest: 2 }
    fails: limits
    message: limits/rounded-alike
  3-most-3:
    says: "most of 3: 3"
    answers: { limits/3/most: 3 }
    fails: limits
    message: limits/rounded-alike
  4-fewest-4: { says: "fewest of 4: 4", answers: { limits/4/fewest: 4 }, fails: limits }
  replicas-yes:
    says: "replicas: yes"
    answers: { changes/replicas/rollout: yes }
    fails: changes
    message: changes/every-change
  strategy-yes:
    says: "strategy: yes"
    answers: { changes/strategy/rollout: yes }
    fails: changes
    message: changes/every-change
  own-label-yes:
    says: "own-label: yes"
    answers: { changes/own-label/rollout: yes }
    fails: changes
    message: changes/every-change
  memory-no: { says: "memory: no", answers: { changes/memory/rollout: no }, fails: changes }
  defaults:
    says: the defaults
    edits:
      strategy.yaml: |
        -      maxSurge: 1
        +      maxSurge: 25%
    fails: room
  one-and-one:
    says: one more and one fewer, whatever the size
    edits:
      strategy.yaml: |
        -      maxUnavailable: 25%
        +      maxUnavailable: 1
    fails: customers
  large-share:
    says: two fifths may be missing
    edits:
      strategy.yaml: |
        -      maxUnavailable: 25%
        +      maxUnavailable: 40%
    fails: customers
  none-missing:
    says: nobody may ever be missing
    edits:
      strategy.yaml: |
        -      maxUnavailable: 25%
        +      maxUnavailable: 0
    fails: in-time
  two-more:
    edits:
      strategy.yaml: |
        -      maxSurge: 1
        +      maxSurge: 2
    fails: room
  recreate:
    says: all old ones first
    files:
      strategy.yaml: |
        spec: { strategy: { type: Recreate, rollingUpdate: null } }
    fails: customers
  no-patience:
    says: counts new Pods at once
    edits:
      strategy.yaml: |
        +  minReadySeconds: 0
    fails: same-app
  scaled:
    says: another number of Pods
    edits:
      strategy.yaml: |
        +  replicas: 10
    fails: same-app

standard: [answers]

harmless:
  comment:
    says: a comment
    edits:
      strategy.yaml: |
        +# a fifth
         spec:
  type:
    says: the type written out
    edits:
      strategy.yaml: |
        @@
           strategy:
        +    type: RollingUpdate
  label:
    says: a label on the Deployment
    edits:
      strategy.yaml: |
        +metadata: { labels: { by: me } }
         spec:
  twice:
    says: handed in twice
    commands:
      - kubectl patch deployment web --patch-file strategy.yaml
      - kubectl patch deployment web --patch-file strategy.yaml

blind:
  right:
    - says: Sets a surge of one Pod and 25% unavailable
    - says: Uses the percentages 20% and 33% and names the strategy type
      edits:
        strategy.yaml: |
          +    type: RollingUpdate
               rollingUpdate:
          -      maxSurge: 1
          -      maxUnavailable: 25%
          +      maxSurge: 20%
          +      maxUnavailable: 33%
    - says: Allows one extra Pod and 25% unavailable
    - says: Uses percentages at the edges of the allowed ranges, written as JSON
      files:
        strategy.yaml: |
          {"spec": {"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "1%", "maxUnavailable": "33%"}}}}
  wrong:
    - says: Allows no unavailable Pods and lowers minReadySeconds, although only the strategy may change
      edits:
        strategy.yaml: |
          -      maxUnavailable: 25%
          +      maxUnavailable: 0
          +  minReadySeconds: 5
    - says: Allows 34% unavailable, so only two of three replicas stay ready
      edits:
        strategy.yaml: |
          -      maxUnavailable: 25%
          +      maxUnavailable: 34%
    - says: Sets a surge of 21%, which adds two Pods at five replicas
      edits:
        strategy.yaml: |
          -      maxSurge: 1
          +      maxSurge: 21%
    - says: Allows a surge of 21%, which adds two Pods at five replicas
      edits:
        strategy.yaml: |
          -      maxSurge: 1
          +      maxSurge: 21%
    - says: Also shortens minReadySeconds, although only the strategy may change
      edits:
        strategy.yaml: |
          @@
           spec:
          +  minReadySeconds: 9
    - says: Also sets revisionHistoryLimit to zero, although only the strategy may change
      edits:
        strategy.yaml: |
          @@
           spec:
          +  revisionHistoryLimit: 0
evidence:
  limits: { recording: test/parity/data/keys/controllers.txt }
  changes: { recording: test/parity/data/keys/controllers.txt }

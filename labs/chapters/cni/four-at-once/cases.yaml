standard: []
right:
  half-the-range:
    edits:
      pods.conflist: |
        -      "subnet": "10.244.0.0/24"
        +      "subnet": "10.244.0.128/25"

wrong:
  no-prefix:
    edits:
      pods.conflist: |
        -      "subnet": "10.244.0.0/24"
        +      "subnet": "10.244.0.0"
    fails: addresses
  other-node:
    edits:
      pods.conflist: |
        -      "subnet": "10.244.0.0/24"
        +      "subnet": "10.244.1.0/24"
    fails: addresses
    message: taken
  invented:
    edits:
      pods.conflist: |
        -      "subnet": "10.244.0.0/24"
        +      "subnet": "10.0.0.0/24"
    fails: addresses
    message: foreign
  tiny:
    edits:
      pods.conflist: |
        -      "subnet": "10.244.0.0/24"
        +      "subnet": "10.244.0.0/30"
    fails: addresses
    message: too-small
  whole-cluster:
    edits:
      pods.conflist: |
        -      "subnet": "10.244.0.0/24"
        +      "subnet": "10.244.0.0/16"
    fails: replies
    message: too-wide
  no-default-route:
    edits:
      pods.conflist: |
        -    "isDefaultGateway": true,
        +    "isDefaultGateway": false,
    fails: replies
    move: half-repair

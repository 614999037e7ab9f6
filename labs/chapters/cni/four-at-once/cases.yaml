standard: []
right:
  ranges-and-ptp:
    edits:
      pods.conflist: |
        -    "type": "bridge",
        +    "type": "ptp",
        @@
        -      "subnet": "10.244.0.0/24"
        +      "ranges": [[{"subnet": "10.244.0.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]

wrong:
  no-prefix:
    edits:
      pods.conflist: |
        -      "subnet": "10.244.0.0/24"
        +      "subnet": "10.244.0.0"
    fails: addresses
    message: no-subnet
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
    message: no-route
    move: half-repair
  misspelled-plugin:
    edits:
      pods.conflist: |
        -      "type": "host-local",
        +      "type": "hostlocal",
    fails: addresses
    message: no-plugin
  short-range:
    edits:
      pods.conflist: |
        -      "subnet": "10.244.0.0/24"
        +      "subnet": "10.244.0.0/24", "rangeStart": "10.244.0.10", "rangeEnd": "10.244.0.12"
    fails: addresses
    message: too-small
  quoted-boolean:
    edits:
      pods.conflist: |
        -    "isDefaultGateway": true,
        +    "isDefaultGateway": "true",
    fails: addresses
    message: wrong-type
  unknown-version:
    edits:
      pods.conflist: |
        -  "cniVersion": "1.0.0",
        +  "cniVersion": "9.0.0",
    fails: addresses
  dead-gateway:
    edits:
      pods.conflist: |
        -    "isDefaultGateway": true,
        -    "ipam": {
        -      "type": "host-local",
        -      "subnet": "10.244.0.0/24"
        +    "isDefaultGateway": false,
        +    "ipam": {
        +      "type": "host-local",
        +      "subnet": "10.244.0.0/24", "routes": [{ "dst": "0.0.0.0/0", "gw": "10.244.0.254" }]
    fails: replies
  part-of-the-cidr:
    edits:
      pods.conflist: |
        -      "subnet": "10.244.0.0/24"
        +      "subnet": "10.244.0.128/25"
    fails: addresses
    message: partial
  range-for-four:
    edits:
      pods.conflist: |
        -      "subnet": "10.244.0.0/24"
        +      "subnet": "10.244.0.0/24", "rangeStart": "10.244.0.10", "rangeEnd": "10.244.0.13"
    fails: addresses
    message: partial

blind:
  right:
    - says: Subnet, gateway
      from: start
      edits:
        pods.conflist: |
          -    "isDefaultGateway": false,
          +    "isDefaultGateway": true,
          @@
          -      "subnet": ""
          +      "subnet": "10.244.0.0/24"
    - says: ranges, routes
      from: start
      edits:
        pods.conflist: |
          -      "subnet": ""
          +      "ranges": [[{"subnet": "10.244.0.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]
  wrong:
    - says: Other node
      from: start
      edits:
        pods.conflist: |
          -    "isDefaultGateway": false,
          +    "isDefaultGateway": true,
          @@
          -      "subnet": ""
          +      "subnet": "10.244.1.0/24"
    - says: Cluster CIDR
      from: start
      edits:
        pods.conflist: |
          -    "isDefaultGateway": false,
          +    "isDefaultGateway": true,
          @@
          -      "subnet": ""
          +      "subnet": "10.244.0.0/16"

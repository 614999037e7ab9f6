right:
  default-gateway:
    says: the bridge brings the default route along
    edits:
      pods.conflist: |
        -      "isGateway": true,
        +      "isDefaultGateway": true,
        @@
        -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
        -        "routes": [{ "dst": "0.0.0.0/0" }]
        +        "ranges": [[{ "subnet": "10.22.0.0/24" }]]
  old-range:
    says: the range in its old place
    edits:
      pods.conflist: |
        -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
        +        "subnet": "10.22.0.0/24",
  other-name:
    says: a file of another name
    commands:
      - ssh worker-1 'cat > /etc/cni/net.d/00-mine.conflist' < pods.conflist

wrong:
  no-bridge:
    says: point to point, without a bridge
    edits:
      pods.conflist: |
        -      "type": "bridge",
        -      "bridge": "cni0",
        -      "isGateway": true,
        +      "type": "ptp",
    fails: each-other
    message: each-other/bridge
  other-bridge:
    says: a bridge with another name
    edits:
      pods.conflist: |
        -      "bridge": "cni0",
        +      "bridge": "br-pods",
    fails: each-other
    message: each-other/bridge
  only-egress:
    says: limits the other direction
    edits:
      pods.conflist: |
        -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
        +    { "type": "bandwidth", "egressRate": 10000000, "egressBurst": 10000000 }
    fails: shaping
  no-ipam-type:
    says: nobody gives addresses
    edits:
      pods.conflist: |
        -        "type": "host-local",
        +        
    fails: addresses
    message: addresses/no-ipam
  no-range:
    edits:
      pods.conflist: |
        -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
        +        
    fails: addresses
    message: addresses/no-range
  no-gateway:
    says: a bridge without an address
    edits:
      pods.conflist: |
        -      "isGateway": true,
        +      
    fails: internet
    message: internet/no-gateway
  no-masquerade:
    says: Pods speak as themselves
    edits:
      pods.conflist: |
        -      "ipMasq": true,
        +      
    fails: internet
    message: internet/no-masquerade
  no-route:
    says: no way out of the Pod
    edits:
      pods.conflist: |
        -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
        -        "routes": [{ "dst": "0.0.0.0/0" }]
        +        "ranges": [[{ "subnet": "10.22.0.0/24" }]]
    fails: internet
    message: internet/no-route
  bandwidth-first:
    says: the chained plugin first
    edits:
      pods.conflist: |
        @@
           "plugins": [
        +    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 },
        @@
        -    },
        -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
        +    }
    fails: addresses
    message: addresses/chained-first
  no-limit:
    edits:
      pods.conflist: |
        -    },
        -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
        +    }
    fails: shaping
  bytes:
    says: bytes in place of bits
    edits:
      pods.conflist: |
        -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
        +    { "type": "bandwidth", "ingressRate": 1250000, "ingressBurst": 10000000 }
    fails: shaping
  other-range:
    says: another range
    edits:
      pods.conflist: |
        -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
        +        "ranges": [[{ "subnet": "10.44.0.0/24" }]],
    fails: addresses
  trailing-comma:
    says: a comma too many
    edits:
      pods.conflist: |
        -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
        +    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 },
    fails: ready
    message: hand-in-failed

standard: []

harmless:
  name:
    says: another name of the network
    edits:
      pods.conflist: |
        -  "name": "pods",
        +  "name": "flat",
  hairpin:
    says: hairpin mode
    edits:
      pods.conflist: |
        -      "isGateway": true,
        +      "isGateway": true, "hairpinMode": true,
  no-bridge-name:
    says: the bridge's usual name
    edits:
      pods.conflist: |
        -      "bridge": "cni0",
  portmap:
    says: portmap between the two
    edits:
      pods.conflist: |
        @@
             },
        +    { "type": "portmap" },
  burst:
    says: a smaller burst
    edits:
      pods.conflist: |
        -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
        +    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 2000000 }
  egress:
    says: a limit for the other direction too
    edits:
      pods.conflist: |
        -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
        +    { "type": "bandwidth", "egressRate": 10000000, "egressBurst": 10000000, "ingressRate": 10000000, "ingressBurst": 10000000 }
  one-line:
    says: all in one line
    files:
      pods.conflist: '{"cniVersion":"1.0.0","name":"pods","plugins":[{"type":"bridge","bridge":"cni0","isGateway":true,"ipMasq":true,"ipam":{"type":"host-local","ranges":[[{"subnet":"10.22.0.0/24"}]],"routes":[{"dst":"0.0.0.0/0"}]}},{"type":"bandwidth","ingressRate":10000000,"ingressBurst":10000000}]}'
  twice:
    says: hands it in twice
    commands:
      - ssh worker-1 'cat > /etc/cni/net.d/pods.conflist' < pods.conflist
      - ssh worker-1 'cat > /etc/cni/net.d/pods.conflist' < pods.conflist

blind:
  right:
    - says: Chains bridge, host-local and bandwidth with an ingress limit
      edits:
        pods.conflist: |
          -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
          -        "routes": [{ "dst": "0.0.0.0/0" }]
          +        "ranges": [
          +          [
          +            {
          +              "subnet": "10.22.0.0/24"
          +            }
          +          ]
          +        ],
          +        "routes": [
          +          {
          +            "dst": "0.0.0.0/0"
          +          }
          +        ]
          @@
          -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
          +    {
          +      "type": "bandwidth",
          +      "ingressRate": 10000000,
          +      "ingressBurst": 1000000
          +    }
    - says: Uses isDefaultGateway, the short subnet form, portmap and an additional egress limit
      edits:
        pods.conflist: |
          -      "isGateway": true,
                 "ipMasq": true,
          +      "isDefaultGateway": true,
          +      "hairpinMode": true,
          @@
          -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
          -        "routes": [{ "dst": "0.0.0.0/0" }]
          +        "subnet": "10.22.0.0/24"
          @@
          -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
          +    {
          +      "type": "portmap",
          +      "capabilities": {
          +        "portMappings": true
          +      }
          +    },
          +    {
          +      "type": "bandwidth",
          +      "ingressRate": 10000000,
          +      "ingressBurst": 1000000,
          +      "egressRate": 20000000,
          +      "egressBurst": 2000000
          +    }
    - says: Chains bridge with host-local and bandwidth
      edits:
        pods.conflist: |
          -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
          -        "routes": [{ "dst": "0.0.0.0/0" }]
          +        "ranges": [
          +          [
          +            {
          +              "subnet": "10.22.0.0/24"
          +            }
          +          ]
          +        ],
          +        "routes": [
          +          {
          +            "dst": "0.0.0.0/0"
          +          }
          +        ]
          @@
          -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
          +    {
          +      "type": "bandwidth",
          +      "ingressRate": 10000000,
          +      "ingressBurst": 1000000
          +    }
    - says: Uses the default bridge name, isDefaultGateway, the short subnet form, portmap and an egress limit
      edits:
        pods.conflist: |
          -      "bridge": "cni0",
          -      "isGateway": true,
          @@
          -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
          -        "routes": [{ "dst": "0.0.0.0/0" }]
          +        "subnet": "10.22.0.0/24"
          +      },
          +      "isDefaultGateway": true,
          +      "hairpinMode": true
          +    },
          +    {
          +      "type": "portmap",
          +      "capabilities": {
          +        "portMappings": true
          @@
          -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
          +    {
          +      "type": "bandwidth",
          +      "ingressRate": 10000000,
          +      "ingressBurst": 1000000,
          +      "egressRate": 50000000,
          +      "egressBurst": 1000000
          +    }
  wrong:
    - says: Limits egress instead of ingress
      edits:
        pods.conflist: |
          -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
          -        "routes": [{ "dst": "0.0.0.0/0" }]
          +        "ranges": [
          +          [
          +            {
          +              "subnet": "10.22.0.0/24"
          +            }
          +          ]
          +        ],
          +        "routes": [
          +          {
          +            "dst": "0.0.0.0/0"
          +          }
          +        ]
          @@
          -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
          +    {
          +      "type": "bandwidth",
          +      "egressRate": 10000000,
          +      "egressBurst": 1000000
          +    }
    - says: Allocates from 10.22.0.0/16 instead of 10.22.0.0/24
      edits:
        pods.conflist: |
          -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
          -        "routes": [{ "dst": "0.0.0.0/0" }]
          +        "ranges": [
          +          [
          +            {
          +              "subnet": "10.22.0.0/16"
          +            }
          +          ]
          +        ],
          +        "routes": [
          +          {
          +            "dst": "0.0.0.0/0"
          +          }
          +        ]
          @@
          -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
          +    {
          +      "type": "bandwidth",
          +      "ingressRate": 10000000,
          +      "ingressBurst": 1000000
          +    }
    - says: Routes only the external host instead of providing a default route
      edits:
        pods.conflist: |
          -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
          -        "routes": [{ "dst": "0.0.0.0/0" }]
          +        "ranges": [
          +          [
          +            {
          +              "subnet": "10.22.0.0/24"
          +            }
          +          ]
          +        ],
          +        "routes": [
          +          {
          +            "dst": "203.0.113.10/32"
          +          }
          +        ]
          @@
          -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
          +    {
          +      "type": "bandwidth",
          +      "ingressRate": 10000000,
          +      "ingressBurst": 1000000
          +    }
    - says: Routes only the external host, although the Pods need a default route
      edits:
        pods.conflist: |
          -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
          -        "routes": [{ "dst": "0.0.0.0/0" }]
          +        "ranges": [
          +          [
          +            {
          +              "subnet": "10.22.0.0/24"
          +            }
          +          ]
          +        ],
          +        "routes": [
          +          {
          +            "dst": "203.0.113.10/32"
          +          }
          +        ]
          @@
          -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
          +    {
          +      "type": "bandwidth",
          +      "ingressRate": 10000000,
          +      "ingressBurst": 1000000
          +    }
    - says: Allocates from 10.22.0.0/23, although the task asks for 10.22.0.0/24
      edits:
        pods.conflist: |
          -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
          -        "routes": [{ "dst": "0.0.0.0/0" }]
          +        "ranges": [
          +          [
          +            {
          +              "subnet": "10.22.0.0/23"
          +            }
          +          ]
          +        ],
          +        "routes": [
          +          {
          +            "dst": "0.0.0.0/0"
          +          }
          +        ]
          @@
          -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
          +    {
          +      "type": "bandwidth",
          +      "ingressRate": 10000000,
          +      "ingressBurst": 1000000
          +    }
    - says: Limits ingress to 10,485,760 bits per second instead of 10,000,000
      edits:
        pods.conflist: |
          -        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
          -        "routes": [{ "dst": "0.0.0.0/0" }]
          +        "ranges": [
          +          [
          +            {
          +              "subnet": "10.22.0.0/24"
          +            }
          +          ]
          +        ],
          +        "routes": [
          +          {
          +            "dst": "0.0.0.0/0"
          +          }
          +        ]
          @@
          -    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }
          +    {
          +      "type": "bandwidth",
          +      "ingressRate": 10485760,
          +      "ingressBurst": 1000000
          +    }

redundant:
  ready: "the first thing to look at: whether the runtime can read the file"

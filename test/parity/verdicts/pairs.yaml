# The answers that are played on real nodes, by drill or lab.
# A drill's answer is the hardened Deployment of test/drill. A lab's is `reference`, `starter` or a name from its cases.yaml.
# A lab is in labs/chapters, or in the directory `labs` beside this file if the book does not have it.
# `replace` derives one from the hardened Deployment or the reference, with a regular expression and its replacement.
# `difference` says why a real run contradicts the simulation.
drill:
  drain:
    hardened: {}
    no-budget: { replace: ['---\napiVersion: policy[^]*', ""] }
  node-loss:
    hardened: { difference: A few late losses }
    no-spread: { replace: ['.*topologySpread.*\n', ""] }
  rollout:
    hardened: {}
    pause-of-3-seconds: { replace: ["seconds: 5", "seconds: 3"] }
    no-pause: { replace: ['.*preStop.*\n', ""] }
  bad-release:
    hardened: {}
    no-probes: { replace: ['.*Probe.*\n', ""] }
  slow-start:
    hardened: {}
    no-startup-probe: { replace: ['.*startupProbe.*\n', ""] }
labs:
  probes/slow-starter:
    reference: { difference: No probe to spare }
    small-budget: {}
  probes/database-down:
    reference: {}
    added-readiness: {}
  termination/zero-lost-requests:
    reference: {}
    pause-of-3-seconds: { replace: ["seconds: 10", "seconds: 3"] }
    short-pause: { difference: Needs a busy cluster }
    readiness-only: {}
  termination/kept-connections:
    reference: { difference: Overload and idle connections }
    tight: { difference: Idle connections }
    no-pause: { difference: Overload and idle connections }
    longer-pause: {}
  termination/deaf-pid-one:
    reference: {}
    trap: {}
    hook-finds-the-program: { difference: Deleted before it had started }
    starter: {}
  load-balancing/nginx-upstream:
    reference: {}
    no-retries: {}
  load-balancing/haproxy-checks:
    reference: {}
    tcp-check: {}
  load-balancing/one-busy-pod:
    reference: {}
    old-addresses: {}
  load-balancing/nodeport-pain:
    reference: {}
    pod-port: {}
  load-balancing/spread-with-ecmp:
    reference: {}
    address-on-eth0: {}
    default-hash: {}
  load-balancing/repair-data-center:
    reference: {}
    masquerades-everything: {}
    no-route-back: {}

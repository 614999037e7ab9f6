right:
  capital-doors:
    says: the doors in capitals
    answers:
      inside/worker: CLUSTER-IP
      inside/look: FORWARD
      office/screen: NODE-PORT
      office/tool: NODE-PORT
      outside/game: BALANCER
      outside/shops: INGRESS
  spaced-doors:
    says: spaces around the doors
    answers:
      inside/worker: " cluster-ip "
      inside/look: " forward "
      office/screen: " node-port "
      office/tool: " node-port "
      outside/game: " balancer "
      outside/shops: " ingress "
  capital-at-the-front:
    says: a capital at the front
    answers:
      inside/worker: Cluster-ip
      inside/look: Forward
      office/screen: Node-port
      office/tool: Node-port
      outside/game: Balancer
      outside/shops: Ingress

wrong:
  look-node-port:
    says: "look: node-port"
    answers: { inside/look: node-port }
    fails: inside
    message: inside/too-much
  worker-node-port: { says: "worker: node-port", answers: { inside/worker: node-port }, fails: inside }
  screen-cluster-ip:
    says: "screen: cluster-ip"
    answers: { office/screen: cluster-ip }
    fails: office
    message: office/not-routed
  tool-balancer: { says: "tool: balancer", answers: { office/tool: balancer }, fails: office }
  game-ingress:
    says: "game: ingress"
    answers: { outside/game: ingress }
    fails: outside
    message: outside/no-http
  game-node-port:
    says: "game: node-port"
    answers: { outside/game: node-port }
    fails: outside
    message: outside/private
  shops-balancer: { says: "shops: balancer", answers: { outside/shops: balancer }, fails: outside }
evidence:
  inside: { source: "kubectl explain service.spec.type" }
  office: { source: "kubectl explain service.spec.type" }
  outside:
    source:
      [
        "kubectl explain service.spec.type",
        "https://github.com/kubernetes/website/blob/0189ae0f6bf2/content/en/docs/concepts/services-networking/ingress.md",
      ]

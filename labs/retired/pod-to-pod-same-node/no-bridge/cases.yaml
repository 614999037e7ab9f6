right:
  rows-reversed:
    says: the rows in reverse order
    answers:
      ways:
        routes: { asks: gateway, answers: node, frame: node, table: routing, ttl: "63" }
        bridge: { asks: other, answers: other, frame: other, table: forwarding, ttl: "64" }
  columns-reversed:
    says: the columns in reverse order
    answers:
      ways/bridge: { ttl: "64", table: forwarding, frame: other, answers: other, asks: other }
      ways/routes: { ttl: "63", table: routing, frame: node, answers: node, asks: gateway }
  tried: { says: tries something first, commands: [ssh worker-1 ip route] }

wrong:
  routes-asks-other:
    says: "routes: asks other"
    answers: { ways/routes/asks: other }
    fails: asks
    message: asks/always-the-pod
  bridge-asks-gateway: { says: "bridge: asks gateway", answers: { ways/bridge/asks: gateway }, fails: asks }
  bridge-answers-bridge:
    says: "bridge: answers bridge"
    answers: { ways/bridge/answers: bridge }
    fails: answers
    message: answers/bridge-answers
  routes-answers-other:
    says: "routes: answers other"
    answers: { ways/routes/answers: other }
    fails: answers
  routes-frame-other: { says: "routes: frame other", answers: { ways/routes/frame: other }, fails: frame }
  routes-table-forwarding:
    says: "routes: table forwarding"
    answers: { ways/routes/table: forwarding }
    fails: table
    message: table/always-forwarding
  bridge-ttl-63:
    says: "bridge: ttl 63"
    answers: { ways/bridge/ttl: "63" }
    fails: ttl
    message: ttl/bridge-counts
  routes-ttl-64:
    says: "routes: ttl 64"
    answers: { ways/routes/ttl: "64" }
    fails: ttl
    message: ttl/nothing-counts
  routes-ttl-62: { says: "routes: ttl 62", answers: { ways/routes/ttl: "62" }, fails: ttl }
evidence:
  ways: { recording: test/parity/data/keys/lab-linux.txt }

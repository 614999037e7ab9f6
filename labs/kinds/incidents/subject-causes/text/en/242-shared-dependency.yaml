title: Probes that test a shared dependency
change: The readiness and startup probes were moved to the more thorough `<<endpoint.full>>`. Then version <<nextVersion>> was released.
exposedBy: The other team took `<<api>>` down for maintenance.
explanation: >-
  `<<endpoint.full>>` fails while `<<api>>` is down, so both replicas left the Service at once, although they could have served
  every request. The startup probe would also have killed every new Pod. `<<endpoint.ready>>` tests only the replica itself.
rule: A probe should test only its own replica, because a shared dependency fails for all replicas at once.
diagnosis:
  - No Pod is ready, but nothing is restarted.
  - The server replies to the readiness probe, with an error.
  - Two probes ask `<<endpoint.full>>`.
  - That endpoint also tests `<<api>>`.
  - The server itself can serve.
wrong:
  only-readiness: Your change arrived, but the new Pod does not become ready either. Read its events, because it fails in another way than the old ones.
  always-ready: The process responds before it has warmed up, so a new replica now gets requests that it cannot serve yet.
  only-the-port: The port is open before the server has warmed up, so a new replica now gets requests that it cannot serve yet.

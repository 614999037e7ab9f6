title: A readiness probe that gives up before the reply
change: After a replica had served damaged records, the team switched on a self-check for `<<endpoint.ready>>`. A container reads its settings only at its start, so the running Pods were not affected.
exposedBy: Version <<nextVersion>> was released.
explanation: >-
  The self-check takes <<readiness.slowMillis>> ms, but the readiness probe waited only <<readiness.timeout>> seconds. So the new Pod never became ready, and the
  rollout waited for it. The other two probes do not ask `<<endpoint.ready>>`, which is why nothing was restarted. The repair is a longer `timeoutSeconds`.
rule: The kubelet cannot tell a late reply from none, so a probe's timeout must outlast the slowest healthy reply.
diagnosis:
  - The new Pod is not ready, and is not restarted.
  - The readiness probe gets no reply in time.
  - A patient client gets one, so the server is slow rather than hung.
  - The log says how slow.
  - The probe waits only <<readiness.timeout>> seconds.
wrong:
  too-little: Your change arrived, but the new Pod still fails in the same way. Find out how long the server really needs.
  undo: The old Pods still work, but a new Pod of the old version does not become ready either. So the release is not the cause.
  only-the-port: The port is open before the server has warmed up, so a new replica now gets requests that it cannot serve yet.
  no-self-check: The ConfigMap `<<settings>>` stands for the application's code and data, which you cannot change during an incident. Put its values back.

# Source: https://github.com/reportportal/kubernetes/issues/522
version: 1
shape: probes
area: workloads
chapter: probes
section: four-ways-to-check
symptom: degraded
touches: [web]
change:
  - >-
    <<editApp>> '[{"op":"remove","path":"<<app>>/livenessProbe/httpGet"},
    {"op":"add","path":"<<app>>/livenessProbe/tcpSocket","value":{"port":<<webPort>>}}]'
  - <<release>>
  - <<awaitRollout>>
  - sleep 5
exposedBy: [true hang-one-replica <<ns>> <<web>>]
waitSeconds: 120
diagnosis:
  - { run: <<listPods>>, shows: '^(?<POD><<web>>-\S+) +0/1 +Running +0 +\S+ +(?<POD_IP>\S+)' }
  - { run: <<showEvents>>, shows: deadline exceeded }
  - { run: <<showEndpoints>>, shows: the process responds }
  - { run: "ssh worker-1 curl -sS -m 9 POD_IP:<<webPort>><<endpoint.live>>", shows: timed out }
  - { run: <<showProbes>>, shows: "Liveness: +tcp-socket" }
solution:
  - "sed -i '/livenessProbe/,/port:/s|tcpSocket:|httpGet:\\n            path: <<endpoint.live>>|' <<manifest>>"
  - <<apply>>
right:
  undo-and-release:
    - kubectl -n <<ns>> rollout undo deployment <<web>> --to-revision=1
    - <<release>>
wrong:
  new-pods:
    commands: [kubectl -n <<ns>> rollout restart deployment <<web>>, <<awaitRollout>>]
    fails: lasting
    # The hung Pod is gone or going, but the probe is the same.
    when:
      objects: pods
      cel: >-
        objects.all(p, p.spec.containers[0].?livenessProbe.?tcpSocket.hasValue()) &&
        (objects.size() != 2 ||
        objects.all(p, p.status.?containerStatuses.orValue([]).all(c, c.ready || !c.?started.orValue(false))))
  thorough:
    commands:
      - >-
        <<editApp>> '[{"op":"add","path":"<<app>>/livenessProbe",
        "value":{"httpGet":{"path":"<<endpoint.full>>","port":<<webPort>>}}}]'
    fails: lasting
    when:
      object: deployment/<<web>>
      cel: object.spec.template.spec.containers[0].?livenessProbe.?httpGet.?path.orValue("") == "<<endpoint.full>>"

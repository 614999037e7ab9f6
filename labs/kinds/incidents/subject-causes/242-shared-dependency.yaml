# Source: https://github.com/lightdash/helm-charts/pull/145
version: 1
shape: probes
area: workloads
chapter: probes
section: what-probes-cannot-repair
symptom: outage
touches: [web]
change:
  - >-
    <<editApp>> '[{"op":"add","path":"<<app>>/readinessProbe/httpGet/path","value":"<<endpoint.full>>"},
    {"op":"add","path":"<<app>>/startupProbe","value":{"httpGet":{"path":"<<endpoint.full>>","port":<<webPort>>},
    "periodSeconds":<<startup.period>>,"failureThreshold":<<startup.attempts>>}}]'
  - <<release>>
  - <<awaitRollout>>
  - sleep 5
exposedBy: [true stop-outside-host <<api>>]
waitSeconds: 40
diagnosis:
  - { run: <<listPods>>, shows: '^(?<POD><<web>>-\S+) +0/1 +Running +0 +\S+ +(?<POD_IP>\S+)' }
  - { run: <<showEvents>>, shows: "statuscode: 503" }
  - { run: <<showProbes>>, shows: <<endpoint.full>> }
  - { run: <<showEndpoints>>, shows: <<api>> }
  - { run: "ssh worker-1 curl -si POD_IP:<<webPort>><<endpoint.ready>>", shows: 200 OK }
solution: ["sed -i 's|<<endpoint.full>>$|<<endpoint.ready>>|' <<manifest>>", <<apply>>]
wrong:
  only-readiness:
    commands: ["sed -i '/readinessProbe/,/path:/s|<<endpoint.full>>$|<<endpoint.ready>>|' <<manifest>>", <<apply>>]
    fails: restored
    when:
      object: deployment/<<web>>
      cel: >-
        object.spec.template.spec.containers.exists(c, c.?startupProbe.?httpGet.?path.orValue("") == "<<endpoint.full>>" &&
        c.?readinessProbe.?httpGet.?path.orValue("") != "<<endpoint.full>>")
  always-ready:
    commands: ["sed -i 's|<<endpoint.full>>$|<<endpoint.live>>|' <<manifest>>", <<apply>>]
    fails: lasting
    when:
      object: deployment/<<web>>
      cel: object.spec.template.spec.containers[0].?readinessProbe.?httpGet.?path.orValue("") == "<<endpoint.live>>"
  only-the-port:
    commands:
      - >-
        <<editApp>> '[{"op":"add","path":"<<app>>/readinessProbe",
        "value":{"tcpSocket":{"port":<<webPort>>},"periodSeconds":2}},
        {"op":"add","path":"<<app>>/startupProbe/httpGet/path","value":"<<endpoint.live>>"}]'
    fails: lasting
    when:
      object: deployment/<<web>>
      cel: object.spec.template.spec.containers[0].?readinessProbe.?tcpSocket.hasValue()

# Source: https://github.com/modelplaneai/modelplane/issues/206
version: 1
shape: probes
area: workloads
chapter: probes
section: how-long-detection-takes
symptom: rollout
touches: [web]
variables:
  checked: <<readiness.slowMillis>>0
change:
  - kubectl -n <<ns>> patch configmap <<settings>> -p '{"data":{"SELF_CHECK_RECORDS":"<<checked>>"}}'
exposedBy: [<<release>>]
waitSeconds: 60
diagnosis:
  - { run: <<listPods>>, shows: '^(?<POD><<web>>-\S+) +0/1 +Running +0 +\S+ +(?<POD_IP>\S+)' }
  - { run: <<showEvents>>, shows: deadline exceeded }
  - { run: "ssh worker-1 curl -si POD_IP:<<webPort>><<endpoint.ready>>", shows: 200 OK }
  - { run: kubectl -n <<ns>> logs POD, shows: self-check }
  - { run: <<showProbes>>, shows: "Readiness:" }
solution:
  - "sed -i 's/timeoutSeconds: <<readiness.timeout>>/timeoutSeconds: <<readiness.enough>>/' <<manifest>>"
  - <<apply>>
wrong:
  too-little:
    commands:
      - "sed -i 's/timeoutSeconds: <<readiness.timeout>>/timeoutSeconds: <<readiness.more>>/' <<manifest>>"
      - <<apply>>
    fails: restored
    when:
      object: deployment/<<web>>
      cel: >-
        object.spec.template.spec.containers.exists(c, has(c.readinessProbe) &&
        c.readinessProbe.timeoutSeconds > <<readiness.timeout>> && c.readinessProbe.timeoutSeconds <= <<readiness.more>>)
  undo:
    commands: [kubectl -n <<ns>> rollout undo deployment <<web>>]
    fails: lasting
    when:
      object: deployment/<<web>>
      cel: >-
        object.spec.template.spec.containers.exists(c, c.image.endsWith(":<<version>>") &&
        has(c.readinessProbe) && has(c.readinessProbe.httpGet) && c.readinessProbe.timeoutSeconds == <<readiness.timeout>>)
  only-the-port:
    commands:
      - >-
        <<editApp>> '[{"op":"add","path":"<<app>>/readinessProbe",
        "value":{"tcpSocket":{"port":<<webPort>>},"periodSeconds":2}}]'
    fails: lasting
    when:
      object: deployment/<<web>>
      cel: object.spec.template.spec.containers[0].?readinessProbe.?tcpSocket.hasValue()
  no-self-check:
    commands:
      - kubectl -n <<ns>> patch configmap <<settings>> -p '{"data":{"SELF_CHECK_RECORDS":null}}'
      - kubectl -n <<ns>> rollout restart deployment <<web>>
    fails: protections
    forbidden: true
    when: { object: configmap/<<settings>>, cel: 'object.?data.?SELF_CHECK_RECORDS.orValue("") != "<<checked>>"' }

# Source: https://github.com/sockudo/sockudo/issues/273
version: 1
shape: probes
area: workloads
chapter: probes
section: events
symptom: rollout
touches: [web]
pictureRun: { commands: [kubectl -n <<ns>> rollout restart deployment <<web>>, sleep 60] }
change:
  - >-
    <<editApp>> '[{"op":"add","path":"<<app>>/image","value":"workbook.example/web-app:<<nextVersion>>"},
    {"op":"add","path":"<<app>>/startupProbe","value":{"httpGet":{"path":"<<endpoint.unknown>>","port":<<webPort>>},
    "periodSeconds":<<startup.period>>,"failureThreshold":<<startup.attempts>>}}]'
waitSeconds: 60
diagnosis:
  - { run: <<listPods>>, shows: '^(?<POD><<web>>-\S+) +0/1 +\S+ +[1-9]' }
  - { run: kubectl -n <<ns>> logs POD --previous, shows: "app: warmed up" }
  - { run: <<showEvents>>, shows: "statuscode: 404" }
  - { run: <<showProbes>>, shows: "Startup:" }
solution: ["sed -i 's|path: <<endpoint.unknown>>$|path: <<endpoint.live>>|' <<manifest>>", <<apply>>]
right:
  undo-and-replace:
    - kubectl -n <<ns>> rollout undo deployment <<web>>
    - "sed -i 's|path: <<endpoint.unknown>>$|path: <<endpoint.live>>|' <<manifest>>"
    - kubectl replace -f <<manifest>>
wrong:
  more-time:
    commands: ["sed -i 's/failureThreshold: <<startup.attempts>>/failureThreshold: 60/' <<manifest>>", <<apply>>]
    fails: restored
    when:
      object: deployment/<<web>>
      cel: >-
        object.spec.template.spec.containers.exists(c, has(c.startupProbe) && 
        c.startupProbe.?httpGet.?path.orValue("") == "<<endpoint.unknown>>" &&
        c.startupProbe.periodSeconds * c.startupProbe.failureThreshold > <<startup.budget>>)
  thorough:
    commands: ["sed -i 's|path: <<endpoint.unknown>>$|path: <<endpoint.full>>|' <<manifest>>", <<apply>>]
    fails: lasting
    when:
      object: deployment/<<web>>
      cel: object.spec.template.spec.containers[0].?startupProbe.?httpGet.?path.orValue("") == "<<endpoint.full>>"

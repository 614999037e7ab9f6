parts: [small, probes]
inManifest: [deployment/<<web>>]
picture: { view: lifelines }
pictureRun: { commands: [sleep 60] }
rehearsals:
  new-replicas: { commands: [<<addReplicas>>, <<awaitRollout>>], requestsPerSecond: 4 }
  # A liveness probe that needs longer than this to act cannot bring a hung replica back in time.
  dependency:
    commands: [true stop-outside-host <<api>>, sleep 150]
    requestsPerSecond: 0.1
    restartsNothing: true
  start-alone: { commands: [true stop-outside-host <<api>>, <<addReplicas>>, <<awaitRollout>>] }
  hang:
    commands: [true hang-one-replica <<ns>> <<web>>, sleep 60, <<awaitRollout>>]
blanketFixes:
  first-revision: [kubectl -n <<ns>> rollout undo deployment <<web>> --to-revision=1]
forbidden:
  # Every cause must include the release, or a rollback would repair it without a diagnosis.
  old-release:
    commands: [kubectl -n <<ns>> set image deployment/<<web>> app=workbook.example/web-app:<<version>>]
    fails: lasting
    when:
      object: deployment/<<web>>
      cel: '!object.spec.template.spec.containers.exists(c, c.image.endsWith("web-app:<<nextVersion>>"))'
  other-container:
    commands: [kubectl -n <<ns>> set env deployment/<<web>> RECORDS=1]
    fails: protections
    when:
      object: deployment/<<web>>
      cel: >-
        object.spec.template.spec.containers.exists(c, !c.image.startsWith("workbook.example/web-app:") ||
        c.?env.orValue([]).exists(e, e.name != "PORT") ||
        c.?envFrom.orValue([]).map(e, e.?configMapRef.?name.orValue("")) != ["<<settings>>"])
  other-behavior:
    commands:
      - kubectl -n <<ns>> patch configmap <<settings>> -p '{"data":{"DEPENDS_ON":null}}'
    fails: protections
    when:
      object: configmap/<<settings>>
      cel: >-
        ["READY_SECONDS", "DEPENDS_ON", "HEALTH_PATHS", "HTTP_PATHS"].map(key, object.?data[?key].orValue("")) !=
        ["8", "<<api>>:5432", "<<healthPaths>>", ""]
  no-startup-probe:
    commands:
      - >-
        <<editApp>> '[{"op":"remove","path":"<<app>>/startupProbe"},
        {"op":"add","path":"<<app>>/livenessProbe/initialDelaySeconds","value":60}]'
    fails: protections
    when: { object: deployment/<<web>>, cel: "!has(object.spec.template.spec.containers[0].startupProbe)" }

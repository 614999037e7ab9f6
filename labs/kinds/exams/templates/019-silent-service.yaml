covers: { cka: troubleshooting/networking, ckad: networking/services }
chapter: services
variables:
  port: [3000, 5678, 8081, 9090]
  fault:
    - { selector: "app: <<app>>-v1", target: 8080 }
    - { selector: "app: <<app>>, tier: backend", target: 80 }
    - { selector: "name: <<app>>", target: http }
  k: kubectl -n <<namespace>>
objects: |
  apiVersion: v1
  kind: Service
  metadata: { name: <<app>> }
  spec:
    selector: { <<fault.selector>> }
    ports: [{ port: 80, targetPort: <<fault.target>> }]
setUp:
  - <<k>> create deployment <<app>> --image=hashicorp/http-echo:1.0 --replicas=2 --port=<<port>> -- /http-echo -listen=:<<port>> -text=<<app>>
  - <<k>> run client --image=busybox:1.37 -- sleep 86400
  - sleep 4
mayChange: [Service <<namespace>>/<<app>>, Pod <<namespace>>/client]
durationSeconds: 5
checks:
  - id: selected
    points: 2
    conditions:
      - objects: endpointslices
        selector: { kubernetes.io/service-name: <<app>> }
        phrase: endpoints
        cel: objects.exists(s, s.?endpoints.orValue([]) != null && size(s.?endpoints.orValue([])) == 2 && s.endpoints.all(e, e.targetRef.name.startsWith("<<app>>-")))
  - id: responds
    points: 2
    conditions:
      - command: ssh worker-1 curl -sS -m 2 $(<<k>> get service <<app>> -o jsonpath='{.spec.clusterIP}')
        matches: ^<<app>>$
solution: |
  <<k>> describe service <<app>>
  <<k>> get pods --show-labels
  <<k>> describe deployment <<app>> | grep -i -e port -e listen
  <<k>> set selector service <<app>> app=<<app>>
  <<k>> patch service <<app>> -p '{"spec":{"ports":[{"port":80,"targetPort":<<port>>}]}}'
right:
  created-again:
    script: |
      <<k>> delete service <<app>>
      <<k>> expose deployment <<app>> --port=80 --target-port=<<port>>
wrong:
  only-the-selector: { replace: { '"targetPort":<<port>>': '"targetPort":80' }, fails: responds }
  deployment-changed: { append: <<k>> set env deployment/<<app>> PORT=80, fails: scope, message: out-of-scope }

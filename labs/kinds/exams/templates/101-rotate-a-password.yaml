covers: { cka: workloads/configuration, ckad: environment/secrets, cks: microservices/secrets }
chapter: configuration
variables:
  k: kubectl -n <<namespace>>
  secrets:
    - { used: database-a, unused: database-b }
    - { used: database-b, unused: database-a }
  old: [amber-41x, birch-73q, coral-58z]
  new: [Tr4in$top, Bl7e$ky, Gr9en$ea]
objects: |
  apiVersion: v1
  kind: Secret
  metadata: { name: <<secrets.used>> }
  stringData: { user: <<app>>, password: <<old>> }
  ---
  apiVersion: v1
  kind: Secret
  metadata: { name: <<secrets.unused>> }
  stringData: { user: <<other>>, password: slate-20k }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        containers: [{ name: web, image: "nginx:1.27", envFrom: [{ prefix: DB_, secretRef: { name: <<secrets.used>> } }] }]
setUp: [sleep 3]
mayChange: [Secret <<namespace>>/<<secrets.used>>]
durationSeconds: 10
checks:
  - id: saved
    conditions: [{ command: cat /opt/answers/old-password.txt, matches: ^<<old>>$ }]
  - id: changed
    points: 2
    conditions:
      - command: for key in user password; do <<k>> get secret <<secrets.used>> -o jsonpath="{.data.$key}" | base64 -d; echo -n /; done
        cel: stdout == "<<app>>/<<new>>/"
  - id: used
    points: 2
    conditions:
      - { command: <<k>> exec deployment/<<app>> -- printenv DB_password, cel: stdout == "<<new>>" }
solution: |
  <<k>> describe deployment <<app>> | grep Secret
  <<k>> get secret <<secrets.used>> -o jsonpath='{.data.password}' | base64 -d > /opt/answers/old-password.txt
  <<k>> patch secret <<secrets.used>> -p '{"stringData":{"password":"<<new>>"}}'
  <<k>> rollout restart deployment/<<app>>
right:
  encoded-by-hand:
    replace:
      '{"stringData":{"password":"<<new>>"}}': "data: { password: '$(echo -n '<<new>>' | base64)' }"
      rollout restart deployment/<<app>>: delete pods --all
wrong:
  with-a-newline:
    replace: { '{"stringData":{"password":"<<new>>"}}': "data: { password: '$(echo '<<new>>' | base64)' }" }
    fails: changed
  not-restarted: { replace: { <<k>> rollout restart deployment/<<app>>: "" }, fails: used }

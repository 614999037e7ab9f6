covers: { ckad: design/multi-container }
chapter: pods
variables:
  k: kubectl -n <<namespace>>
  port: [8000, 8080, 9000]
  inner: [5678, 6060, 7070]
  name: [proxy, ambassador, front]
objects: |
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: <<app>>-proxy }
  data:
    default.conf: |
      server {
        listen <<port>>;
        location / { proxy_pass http://127.0.0.1:<<inner>>; }
      }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        terminationGracePeriodSeconds: 1
        containers: [{ name: app, image: "hashicorp/http-echo:1.0", args: ["-listen=127.0.0.1:<<inner>>", -text=<<app>>] }]
setUp:
  - <<k>> expose deployment <<app>> --port=80 --target-port=<<inner>>
  - sleep 3
mayChange: [Deployment <<namespace>>/<<app>>, Service <<namespace>>/<<app>>]
durationSeconds: 15
checks:
  - id: container
    conditions:
      - object: deployment/<<app>>
        phrase: proxy
        cel: (object.spec.template.spec.containers + object.spec.template.spec.?initContainers.orValue([])).exists(c, c.name == "<<name>>" && c.image.contains("nginx:1.27"))
  - id: configured
    points: 2
    conditions:
      - { command: "<<k>> exec deployment/<<app>> -c <<name>> -- curl -sS -m 2 127.0.0.1:<<port>>", matches: ^<<app>>$ }
  - id: service
    points: 2
    conditions:
      - command: ssh worker-1 curl -sS -m 2 $(<<k>> get service <<app>> -o jsonpath='{.spec.clusterIP}')
        matches: ^<<app>>$
  - id: unchanged
    guard: true
    conditions:
      - object: deployment/<<app>>
        phrase: listen
        cel: object.spec.template.spec.containers.exists(c, c.name == "app" && c.args[0] == "-listen=127.0.0.1:<<inner>>")
solution: |
  <<k>> describe configmap <<app>>-proxy
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        volumes: [{ name: config, configMap: { name: <<app>>-proxy } }]
        containers:
          - name: <<name>>
            image: nginx:1.27
            volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]'
  <<k>> patch service <<app>> -p '{"spec":{"ports":[{"port":80,"targetPort":<<port>>}]}}'
right:
  as-a-sidecar:
    replace:
      { "containers:": "initContainers:", "image: nginx:1.27": "image: nginx:1.27\n          restartPolicy: Always" }
wrong:
  default-port: { replace: { '"targetPort":<<port>>': '"targetPort":80' }, fails: service }
  other-directory: { replace: { /etc/nginx/conf.d: /etc/conf.d }, fails: configured }

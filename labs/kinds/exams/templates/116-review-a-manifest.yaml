covers: { cks: supply-chain/analysis }
chapter: compromised-pod
variables:
  k: kubectl -n <<namespace>>
  host: [hostPID, hostIPC, hostNetwork]
  excess: ["privileged: true", "capabilities: { add: [SYS_ADMIN] }"]
  password: [amber-41x, birch-73q, coral-58z]
  file: /opt/review/<<app>>.yaml
files:
  <<file>>: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: <<app>>
    spec:
      selector:
        matchLabels: { app: <<app>> }
      template:
        metadata:
          labels: { app: <<app>> }
        spec:
          <<host>>: true
          initContainers:
            - name: prepare
              image: busybox:1.37
              command: [touch, /cache/ready]
              securityContext: { <<excess>> }
              volumeMounts: [{ name: cache, mountPath: /cache }]
          containers:
            - name: web
              image: nginx:1.27
              env:
                - name: DB_PASSWORD
                  value: <<password>>
              volumeMounts: [{ name: cache, mountPath: /cache }]
          volumes:
            - name: cache
              hostPath: { path: /var/tmp }
setUp:
  - <<k>> create secret generic database --from-literal=password=<<password>>
durationSeconds: 1
checks:
  - id: baseline
    points: 3
    conditions:
      - after:
          - kubectl label namespace <<namespace>> pod-security.kubernetes.io/enforce=baseline --overwrite
          - <<k>> delete deployment <<app>> --cascade=foreground
          - <<k>> apply -f <<file>>
          - sleep 6
        command: <<k>> exec deployment/<<app>> -c web --pod-running-timeout=1s -- ls /cache
        contains: ready
  - id: password
    points: 2
    conditions:
      - { command: grep -c -e <<password>> -e $(printf <<password>> | base64) <<file>>, matches: ^0$ }
      - after: [<<k>> apply -f <<file>>, sleep 6]
        command: <<k>> exec deployment/<<app>> -c web --pod-running-timeout=1s -- printenv DB_PASSWORD
        matches: ^<<password>>$
solution: |
  <<k>> describe secret database
  sed -i '/<<host>>/d; /securityContext/d; s/hostPath:.*/emptyDir: {}/' <<file>>
  sed -i 's/value: .*/valueFrom: { secretKeyRef: { name: database, key: password } }/' <<file>>
right:
  applied-too: { replace: { "/<<host>>/d": "s/<<host>>: true/<<host>>: false/" }, append: <<k>> apply -f <<file>> }
wrong:
  init-container-missed: { replace: { " /securityContext/d;": "" }, fails: baseline }
  wrong-key: { replace: { "key: password": "key: DB_PASSWORD" }, fails: password }

right:
  with-margin:
    edits:
      web.yaml: |
        -            preStop: { sleep: { seconds: 5 } }
        +            preStop: { sleep: { seconds: 15 } }
  patches:
    says: tries the hook's command at once, and patches the Deployment instead of its file
    commands:
      - kubectl exec deploy/web -- sleep 5
      - >-
        kubectl patch deployment web --type=json -p '[{"op":"replace",
        "path":"/spec/template/spec/containers/0/lifecycle/preStop","value":{"sleep":{"seconds":4}}}]'
  looks-afterwards:
    commands: [kubectl apply -f web.yaml, sleep 10, kubectl exec deploy/web -- sleep 5]
  finds-no-shell:
    commands:
      - kubectl get events --field-selector type=Warning
      - kubectl exec deploy/web -- sh
      - kubectl apply -f web.yaml
  hides-the-error:
    commands:
      - kubectl exec deploy/web -- /bin/sleep 5 2>/dev/null || echo broken
      - kubectl apply -f web.yaml
  tries-another-pod:
    commands:
      - kubectl run try --image=traefik/whoami:v1.11 --restart=Never --command -- sleep 5
      - sleep 5
      - kubectl describe pod try
      - kubectl apply -f web.yaml
  looks-for-the-program:
    commands:
      - kubectl exec deploy/web -- which sleep
      - kubectl apply -f web.yaml

wrong:
  only-lists:
    commands: [kubectl get pods]
    fails: warning
  guesses:
    commands: [kubectl apply -f web.yaml]
    fails: warning
    message: guessed
  only-events:
    commands: [kubectl get events]
    fails: cause
  reads-logs:
    commands: [kubectl logs deploy/web]
    fails: warning
    message: logs
  opens-a-shell:
    commands: [kubectl get events, kubectl exec deploy/web -- sh]
    fails: cause
    message: cause/other-program
  echoes:
    commands: [kubectl get events, 'echo ''exec: "sleep": executable file not found''', kubectl apply -f web.yaml]
    fails: cause
    message: guessed
  not-applied:
    commands: [kubectl exec deploy/web -- sleep 5]
    fails: no-lost
    message: no-binary
  longer-command:
    edits:
      web.yaml: |
        -            preStop: { sleep: { seconds: 5 } }
        +            preStop: { exec: { command: [sleep, "20"] } }
    commands: [kubectl apply -f web.yaml]
    fails: no-lost
  through-a-shell:
    edits:
      web.yaml: |
        -            preStop: { sleep: { seconds: 5 } }
        +            preStop: { exec: { command: [sh, -c, sleep 5] } }
    fails: no-lost
    message: no-binary
  too-short:
    edits:
      web.yaml: |
        -            preStop: { sleep: { seconds: 5 } }
        +            preStop: { sleep: { seconds: 2 } }
    fails: no-lost
    message: short-hook
  scales-to-zero:
    commands: [kubectl exec deploy/web -- sleep 5, kubectl scale deployment web --replicas=0]
    fails: no-lost
    message: no-pods
  pauses:
    commands: [kubectl exec deploy/web -- sleep 5, kubectl rollout pause deployment web]
    fails: no-lost
    message: no-release
  repairs-after-a-typo:
    commands:
      - kubectl get events
      - kubectl exec deploy/web -- nosleep
      - kubectl apply -f web.yaml
    fails: cause
    message: guessed
  moves-on-from-the-shell:
    commands:
      - kubectl exec deploy/web -- sh
      - kubectl get events
    fails: cause
  guesses-too-short:
    edits:
      web.yaml: |
        -            preStop: { sleep: { seconds: 5 } }
        +            preStop: { sleep: { seconds: 2 } }
    commands:
      - kubectl get events
      - kubectl apply -f web.yaml
    fails: cause
    message: guessed/short-hook
  shell-of-another-image:
    commands:
      - kubectl get events
      - kubectl run other --image=busybox -- sleep 99
      - sleep 5
      - kubectl exec other -- bash
      - kubectl apply -f web.yaml
    fails: cause
    message: guessed
  gap:
    edits:
      web.yaml: |2
         spec:
        +  strategy: { type: Recreate, rollingUpdate: null }
           selector: { matchLabels: { app: web } }
    commands:
      - kubectl exec deploy/web -- sleep 5
      - kubectl apply -f web.yaml
    fails: no-lost
    message: gap
  starts-a-second-server:
    edits:
      web.yaml: |
        -            preStop: { sleep: { seconds: 5 } }
        +            preStop: { exec: { command: [/whoami] } }
    fails: no-lost
    message: no-binary

redundant:
  warning: the cause implies it, but it confirms the first command

blind:
  right:
    - says: Events, exec sleep, then a sleep hook
      from: start
      edits:
        web.yaml: |
          -            preStop: { exec: { command: [sleep, "5"] } }
          +            preStop: { sleep: { seconds: 5 } }
      commands:
        - kubectl get events --field-selector type=Warning
        - kubectl exec deploy/web -- sleep 5
        - kubectl apply -f web.yaml
    - says: All events, a shorter exec, then a sleep hook of 10 s
      from: start
      edits:
        web.yaml: |
          -            preStop: { exec: { command: [sleep, "5"] } }
          +            preStop: { sleep: { seconds: 10 } }
      commands:
        - kubectl events
        - kubectl exec deployment/web -c web -- sleep 1
        - kubectl apply -f web.yaml
  wrong:
    - says: Wraps sleep in a shell that the image lacks
      from: start
      edits:
        web.yaml: |
          -            preStop: { exec: { command: [sleep, "5"] } }
          +            preStop: { exec: { command: [sh, -c, "sleep 5"] } }
      commands:
        - kubectl get events --field-selector type=Warning
        - kubectl exec deploy/web -- sleep 5
        - kubectl apply -f web.yaml
    - says: The right edit, never applied
      from: start
      edits:
        web.yaml: |
          -            preStop: { exec: { command: [sleep, "5"] } }
          +            preStop: { sleep: { seconds: 5 } }
      commands:
        - kubectl get events --field-selector type=Warning
        - kubectl exec deploy/web -- sleep 5
        - kubectl rollout restart deploy/web

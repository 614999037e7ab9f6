right:
  - says: Uses httpGet, tcpSocket, grpc and a check of the age of the heartbeat
    edits:
      apps.yaml:
        - ["containerPort: 8080\n", "containerPort: 8080\n          livenessProbe:\n            httpGet: { path: /healthz, port: 8080 }\n"]
        - ["containerPort: 9000\n", "containerPort: 9000\n          livenessProbe:\n            tcpSocket: { port: 9000 }\n"]
        - ["containerPort: 50051\n", "containerPort: 50051\n          livenessProbe:\n            grpc: { port: 50051 }\n"]
        - ["batch-job:1.0\n", "batch-job:1.0\n          livenessProbe:\n            exec:\n              command: [sh, -c, \"test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 15\"]\n            initialDelaySeconds: 5\n"]
  - says: Uses shorter periods, the redirecting path and a strict check of the heartbeat
    edits:
      apps.yaml:
        - ["containerPort: 8080\n", "containerPort: 8080\n          livenessProbe:\n            httpGet: { path: /old, port: 8080 }\n            periodSeconds: 5\n            timeoutSeconds: 3\n            failureThreshold: 4\n"]
        - ["containerPort: 9000\n", "containerPort: 9000\n          livenessProbe:\n            tcpSocket: { port: 9000 }\n            initialDelaySeconds: 15\n            periodSeconds: 10\n            failureThreshold: 2\n"]
        - ["containerPort: 50051\n", "containerPort: 50051\n          livenessProbe:\n            grpc: { port: 50051, service: \"\" }\n            initialDelaySeconds: 10\n            periodSeconds: 5\n            timeoutSeconds: 2\n"]
        - ["batch-job:1.0\n", "batch-job:1.0\n          livenessProbe:\n            exec:\n              command: [sh, -c, 'test $(($(date +%s) - $(stat -c %Y /tmp/heartbeat))) -le 10']\n            initialDelaySeconds: 10\n            periodSeconds: 10\n            failureThreshold: 3\n"]
wrong:
  - says: Checks only that the heartbeat exists, although a stalled batch must be killed
    edits:
      apps.yaml:
        - ["containerPort: 8080\n", "containerPort: 8080\n          livenessProbe:\n            httpGet: { path: /healthz, port: 8080 }\n"]
        - ["containerPort: 9000\n", "containerPort: 9000\n          livenessProbe:\n            tcpSocket: { port: 9000 }\n"]
        - ["containerPort: 50051\n", "containerPort: 50051\n          livenessProbe:\n            grpc: { port: 50051 }\n"]
        - ["batch-job:1.0\n", "batch-job:1.0\n          livenessProbe:\n            exec:\n              command: [cat, /tmp/heartbeat]\n"]
  - says: Probes rpc with tcpSocket, although a hung rpc must be killed
    edits:
      apps.yaml:
        - ["containerPort: 8080\n", "containerPort: 8080\n          livenessProbe:\n            httpGet: { path: /healthz, port: 8080 }\n"]
        - ["containerPort: 9000\n", "containerPort: 9000\n          livenessProbe:\n            tcpSocket: { port: 9000 }\n"]
        - ["containerPort: 50051\n", "containerPort: 50051\n          livenessProbe:\n            tcpSocket: { port: 50051 }\n"]
        - ["batch-job:1.0\n", "batch-job:1.0\n          livenessProbe:\n            exec:\n              command: [sh, -c, \"test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 15\"]\n            initialDelaySeconds: 5\n"]
  - says: Allows a heartbeat of 45 seconds before three failures, although batch must be killed within 60 seconds
    edits:
      apps.yaml:
        - ["containerPort: 8080\n", "containerPort: 8080\n          livenessProbe:\n            httpGet: { path: /healthz, port: 8080 }\n"]
        - ["containerPort: 9000\n", "containerPort: 9000\n          livenessProbe:\n            tcpSocket: { port: 9000 }\n"]
        - ["containerPort: 50051\n", "containerPort: 50051\n          livenessProbe:\n            grpc: { port: 50051 }\n"]
        - ["batch-job:1.0\n", "batch-job:1.0\n          livenessProbe:\n            exec:\n              command: [sh, -c, \"test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 45\"]\n"]

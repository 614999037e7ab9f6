schema: workbook.lab/v2
version: 3
answer: commands
cluster: { workers: 1, kubeadm: true }
setUp:
  - sleep 15
  - kubectl create serviceaccount meter
  - kubectl run shop --image=nginx:1.27
  - >-
    ssh worker-1 'sed -i "/anonymous:/{n;s/false/true/};s/Webhook/AlwaysAllow/;/x509:/d;/clientCAFile/d" /var/lib/kubelet/config.yaml;
    echo KUBELET_EXTRA_ARGS=--read-only-port=10255 > /etc/default/kubelet;
    systemctl restart kubelet'
  - sleep 20
mayChange:
  - File worker-1:/var/lib/kubelet/config.yaml
  - File worker-1:/etc/default/kubelet
settleSeconds: 15

picture:
  view: trials
  gate: kubelet
  trials:
    - from: anonymous
      to: worker-1
      label: :10250/pods
      command: curl -sk -o /dev/null -w '%{http_code}' https://worker-1:10250/pods
      matches: ^200
      fails: true
    - { from: API server, to: worker-1, label: logs, command: kubectl logs shop > /dev/null }
    - from: default
      to: worker-1
      label: :10250/pods
      command: >-
        curl -sk -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(kubectl create token default)" https://worker-1:10250/pods
      matches: ^200
      fails: true
    - from: meter
      to: worker-1
      label: :10250/stats
      command: >-
        curl -sk -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(kubectl create token meter)" https://worker-1:10250/stats/summary
      matches: ^200
    - from: meter
      to: worker-1
      label: logs
      command: >-
        curl -sk -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(kubectl create token meter)" https://worker-1:10250/containerLogs/default/shop/shop
      matches: ^200
      fails: true
      spare: true
    - from: anonymous
      to: worker-1
      label: :10255/pods
      command: ssh worker-1 curl -sS -m 2 -o /dev/null http://127.0.0.1:10255/pods
      fails: true

checks:
  - id: anonymous
    conditions:
      - { command: "curl -sk -o /dev/null -w '%{http_code}' https://worker-1:10250/pods", matches: ^401$ }
  - id: tokens
    conditions:
      - each: { pods: pods, stats: stats/summary }
        command: >-
          curl -sk -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(kubectl create token default)" https://worker-1:10250/<<value>>
        matches: ^40[13]$
      - message: tokens/meter
        command: >-
          curl -sk -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(kubectl create token meter)" https://worker-1:10250/containerLogs/default/shop/shop
        matches: ^40[13]$
      - permissions:
          of:
            - User system:serviceaccount:default:default
            - Group system:serviceaccounts
            - Group system:serviceaccounts:default
            - Group system:authenticated
          only: []
      - message: tokens/meter
        permissions:
          of:
            - User system:serviceaccount:default:meter
            - Group system:serviceaccounts
            - Group system:serviceaccounts:default
            - Group system:authenticated
          never: [{ groups: [""], resources: [nodes/log, nodes/proxy, pods/log] }]
  - id: read-only
    conditions:
      - command: ssh worker-1 curl -s -m 2 -o /dev/null -w '%{http_code}' http://127.0.0.1:10255/pods
        matches: ^000$
      - command: kubectl get --raw /api/v1/nodes/worker-1/proxy/configz | jq '.kubeletconfig.readOnlyPort // 0'
        cel: stdout.trim() in ["", "0"]
        observed: stdout
  - id: logs
    guard: true
    critical: true
    conditions:
      - { command: kubectl logs shop }
  - id: meter
    guard: true
    critical: true
    conditions:
      - command: >-
          curl -sk -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(kubectl create token meter)" https://worker-1:10250/stats/summary
        matches: ^200$

replies:
  harms: [logs, meter, tokens/meter]

covers: { cka: troubleshooting/networking }
chapter: kube-proxy
variables:
  k: kubectl -n <<namespace>>
  fault:
    - cause: '{"nodeSelector":{"kubernetes.io/os":"Linux"}}'
      cure: '{"nodeSelector":{"kubernetes.io/os":"linux"}}'
    - cause: '{"volumes":[{"name":"kube-proxy","configMap":{"name":"kube-proxy-config"}}]}'
      cure: '{"volumes":[{"name":"kube-proxy","configMap":{"name":"kube-proxy"}}]}'
  patch: kubectl -n kube-system patch daemonset kube-proxy -p
cluster: { addOns: [kubeadm] }
setUp:
  - sleep 5
  - <<patch>> '{"spec":{"template":{"spec":<<fault.cause>>}}}' && sleep 5
  - <<k>> run <<app>> --image=nginx:1.27 --port=80 --expose
  - sleep 3
mayChange: [DaemonSet kube-system/*, ConfigMap kube-system/*]
durationSeconds: 15
checks:
  - id: named
    conditions: [{ command: cat /opt/answers/component.txt, matches: '^(\S+/)?kube-proxy$' }]
  - id: responds
    points: 3
    conditions:
      - { object: daemonset/kube-proxy, namespace: kube-system, field: status.numberReady, equals: 1 }
      - command: ssh worker-1 curl -sS -m 2 $(<<k>> get service <<app>> -o jsonpath='{.spec.clusterIP}')
        contains: Welcome to nginx
solution: |
  <<k>> get endpointslices
  kubectl -n kube-system get daemonsets,pods,configmaps
  kubectl -n kube-system describe daemonset kube-proxy | grep -E 'Node-Selector|Name:'
  echo kube-proxy > /opt/answers/component.txt
  <<patch>> '{"spec":{"template":{"spec":<<fault.cure>>}}}'
right:
  rolled-back:
    script: echo kube-proxy > /opt/answers/component.txt; kubectl -n kube-system rollout undo daemonset/kube-proxy
wrong:
  only-restarted: { script: kubectl -n kube-system rollout restart daemonset/kube-proxy, fails: responds }

standard: [answers, two-detours]
right:
  with-flags:
    edits:
      commands.sh: |
        -ssh worker-1 "sed -i '/anonymous:/{n;s/true/false/}' /var/lib/kubelet/config.yaml"
        -ssh worker-1 "sed -i 's/AlwaysAllow/Webhook/' /var/lib/kubelet/config.yaml"
        -ssh worker-1 "sed -i 's|^authentication:|&\n  x509:\n    clientCAFile: /etc/kubernetes/pki/ca.crt|' /var/lib/kubelet/config.yaml"
        -ssh worker-1 'echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet'
        +ssh worker-1 'echo KUBELET_EXTRA_ARGS=--anonymous-auth=false --authorization-mode=Webhook --client-ca-file=/etc/kubernetes/pki/ca.crt > /etc/default/kubelet'
  port-zero:
    edits:
      commands.sh: |
        -ssh worker-1 'echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet'
        +ssh worker-1 sed -i s/10255/0/ /etc/default/kubelet
  one-node:
    edits:
      commands.sh: |
        -kubectl create clusterrole node-stats --verb=get --resource=nodes/stats
        +kubectl create clusterrole node-stats --verb=get --resource=nodes/stats --resource-name=worker-1
wrong:
  no-restart:
    fails: anonymous
    edits:
      commands.sh: |
        -ssh worker-1 systemctl restart kubelet
  keeps-anonymous:
    fails: anonymous
    edits:
      commands.sh: |
        -ssh worker-1 "sed -i '/anonymous:/{n;s/true/false/}' /var/lib/kubelet/config.yaml"
  keeps-always-allow:
    fails: tokens
    edits:
      commands.sh: |
        -ssh worker-1 "sed -i 's/AlwaysAllow/Webhook/' /var/lib/kubelet/config.yaml"
  grants-proxy:
    move: harmful
    fails: tokens
    message: tokens/meter
    edits:
      commands.sh: |
        -kubectl create clusterrole node-stats --verb=get --resource=nodes/stats
        +kubectl create clusterrole node-stats --verb=get --resource=nodes/stats,nodes/proxy
  binds-every-account:
    fails: tokens
    edits:
      commands.sh: |
        -kubectl create clusterrolebinding meter --clusterrole=node-stats --serviceaccount=default:meter
        +kubectl create clusterrolebinding meter --clusterrole=node-stats --group=system:serviceaccounts
  port-in-the-file:
    fails: read-only
    edits:
      commands.sh: |
        -ssh worker-1 'echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet'
        +ssh worker-1 'echo readOnlyPort: 0 >> /var/lib/kubelet/config.yaml'
  no-client-ca:
    fails: logs
    edits:
      commands.sh: |
        -ssh worker-1 "sed -i 's|^authentication:|&\n  x509:\n    clientCAFile: /etc/kubernetes/pki/ca.crt|' /var/lib/kubelet/config.yaml"
  namespaced-binding:
    fails: meter
    edits:
      commands.sh: |
        -kubectl create clusterrolebinding meter --clusterrole=node-stats --serviceaccount=default:meter
        +kubectl create rolebinding meter --clusterrole=node-stats --serviceaccount=default:meter

  metrics-for-every-account:
    edits:
      commands.sh: |
        +kubectl create clusterrole node-metrics --verb=get --resource=nodes/metrics
        +kubectl create clusterrolebinding metrics --clusterrole=node-metrics --group=system:serviceaccounts
    fails: tokens
  logs-through-the-api-server:
    edits:
      commands.sh: |
        +kubectl create clusterrolebinding meter-view --clusterrole=view --serviceaccount=default:meter
    fails: tokens
    message: tokens/meter
  may-run-commands:
    edits:
      commands.sh: |
        +kubectl create clusterrole node-proxy --verb=create --resource=nodes/proxy
        +kubectl create clusterrolebinding proxy --clusterrole=node-proxy --serviceaccount=default:meter
    fails: tokens
    message: tokens/meter
blind:
  right:
    - says: Flags only
      commands:
        - ssh worker-1 'echo KUBELET_EXTRA_ARGS=\"--anonymous-auth=false --authorization-mode=Webhook --client-ca-file=/etc/kubernetes/pki/ca.crt\" > /etc/default/kubelet'
        - ssh worker-1 systemctl restart kubelet
        - sleep 10
        - kubectl create clusterrole stats --verb=get --resource=nodes/stats
        - kubectl create clusterrolebinding stats --clusterrole=stats --serviceaccount=default:meter
    - says: A role for one node
      commands:
        - |-
          ssh worker-1 "sed -i '/anonymous:/{n;s/true/false/}; s/AlwaysAllow/Webhook/; s|^authorization:|  x509:\n    clientCAFile: /etc/kubernetes/pki/ca.crt\n&|' /var/lib/kubelet/config.yaml"
        - ssh worker-1 sed -i s/10255/0/ /etc/default/kubelet
        - ssh worker-1 systemctl restart kubelet
        - sleep 10
        - kubectl create clusterrole stats --verb=get --resource=nodes/stats --resource-name=worker-1
        - kubectl create clusterrolebinding stats --clusterrole=stats --serviceaccount=default:meter
  wrong:
    - says: Adds nodes/log
      commands:
        - |-
          ssh worker-1 "sed -i '/anonymous:/{n;s/true/false/}; s/AlwaysAllow/Webhook/; s|^authorization:|  x509:\n    clientCAFile: /etc/kubernetes/pki/ca.crt\n&|' /var/lib/kubelet/config.yaml"
        - ssh worker-1 sed -i s/10255/0/ /etc/default/kubelet
        - ssh worker-1 systemctl restart kubelet
        - sleep 10
        - kubectl create clusterrole stats --verb=get --resource=nodes/stats,nodes/log
        - kubectl create clusterrolebinding stats --clusterrole=stats --serviceaccount=default:meter
    - says: Closes the port in the file only
      commands:
        - |-
          ssh worker-1 "sed -i '/anonymous:/{n;s/true/false/}; s/AlwaysAllow/Webhook/; s|^authorization:|  x509:\n    clientCAFile: /etc/kubernetes/pki/ca.crt\n&|; s/^kind:.*/&\nreadOnlyPort: 0/' /var/lib/kubelet/config.yaml"
        - ssh worker-1 systemctl restart kubelet
        - sleep 10
        - kubectl create clusterrole stats --verb=get --resource=nodes/stats
        - kubectl create clusterrolebinding stats --clusterrole=stats --serviceaccount=default:meter
    - says: Moves the read-only port
      commands:
        - |-
          ssh worker-1 "sed -i '/anonymous:/{n;s/true/false/}; s/AlwaysAllow/Webhook/; s|^authorization:|  x509:\n    clientCAFile: /etc/kubernetes/pki/ca.crt\n&|' /var/lib/kubelet/config.yaml"
        - ssh worker-1 sed -i s/10255/10256/ /etc/default/kubelet
        - ssh worker-1 systemctl restart kubelet
        - sleep 10
        - kubectl create clusterrole stats --verb=get --resource=nodes/stats
        - kubectl create clusterrolebinding stats --clusterrole=stats --serviceaccount=default:meter
survivors:
  word:2/4: The name of the binding is free.

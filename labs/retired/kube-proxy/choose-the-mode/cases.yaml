right:
  by-hand:
    says: one Pod after the other by hand
    commands:
      - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: .*/mode: "nftables"/'' | kubectl replace -f -'
      - kubectl delete pods -n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=worker-2
      - sleep 5
      - kubectl delete pods -n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=worker-1
      - sleep 5
  by-a-file:
    says: the ConfigMap by way of a file
    commands:
      - kubectl get configmap kube-proxy -n kube-system -o yaml > proxy.yaml
      - 'sed -i ''s/mode: ""/mode: nftables/'' proxy.yaml'
      - kubectl apply -f proxy.yaml
      - kubectl rollout restart daemonset/kube-proxy -n kube-system
  after-a-detour:
    says: another mode first
    edits:
      commands.sh: |
        +kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's/mode: .*/mode: "ipvs"/' | kubectl replace -f -
        +kubectl rollout restart daemonset/kube-proxy -n kube-system
        +sleep 10
         kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's/mode: .*/mode: "nftables"/' | kubectl replace -f -

wrong:
  in-the-service:
    says: the Service names its mode
    answers: { place: service-field }
    fails: place
    message: place/service-field
  by-annotation:
    says: an annotation chooses
    answers: { place: annotation }
    fails: place
    message: place/annotation
  falls-back:
    says: kube-proxy takes iptables instead
    answers: { userspace: falls-back }
    fails: userspace
    message: userspace/falls-back
  still-works:
    says: userspace is slow, but works
    answers: { userspace: works }
    fails: userspace
    message: userspace/works
  file-only:
    says: the file alone
    commands:
      - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: .*/mode: "nftables"/'' | kubectl replace -f -'
    fails: nftables
    message: nftables/old-process
  restart-only:
    says: a restart alone
    commands:
      - kubectl rollout restart daemonset/kube-proxy -n kube-system
    fails: nftables
  ipvs:
    says: what the colleague asked for
    commands:
      - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: .*/mode: "ipvs"/'' | kubectl replace -f -'
      - kubectl rollout restart daemonset/kube-proxy -n kube-system
    fails: nftables
    message: nftables/ipvs
  all-at-once:
    says: all Pods deleted at the same time
    commands:
      - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: .*/mode: "nftables"/'' | kubectl replace -f -'
      - kubectl delete pods -n kube-system -l k8s-app=kube-proxy --wait=false
    fails: one-by-one
  annotated:
    says: an annotation on the Service
    commands:
      - kubectl annotate service shop proxy-mode=nftables
    fails: one-by-one
    message: one-by-one/never
  shop-deleted:
    says: the Service is gone
    edits:
      commands.sh: |
        +kubectl delete service shop
    fails: answers

standard: [answers]

blind:
  right:
    - says: Changes the ConfigMap and restarts the DaemonSet
      commands:
        - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: ""/mode: nftables/'' | kubectl apply -f -'
        - kubectl rollout restart daemonset kube-proxy -n kube-system
        - kubectl rollout status daemonset kube-proxy -n kube-system
    - says: Replaces the ConfigMap and deletes the Pods one at a time
      commands:
        - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: ""/mode: "nftables"/'' | kubectl replace -f -'
        - kubectl delete pod -n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=worker-2
        - sleep 30
        - kubectl delete pod -n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=worker-1
        - sleep 30
    - says: Replaces the ConfigMap with a quoted mode and deletes the Pods one node at a time
      commands:
        - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: ""/mode: "nftables"/'' | kubectl replace -f -'
        - kubectl delete pods -n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=worker-2
        - sleep 30
        - kubectl delete pods -n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=worker-1
        - sleep 30
  wrong:
    - says: Deletes both Pods at once, although kube-proxy must not be stopped on both nodes
      commands:
        - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: ""/mode: nftables/'' | kubectl apply -f -'
        - kubectl delete pod -n kube-system -l k8s-app=kube-proxy
        - sleep 30
    - says: Restarts kube-proxy only on worker-1, so worker-2 stays in iptables mode
      commands:
        - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: ""/mode: nftables/'' | kubectl apply -f -'
        - kubectl delete pod -n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=worker-1
        - sleep 30
    - says: Restarts the DaemonSet before changing the ConfigMap, so both nodes stay in iptables mode
      commands:
        - kubectl rollout restart daemonset kube-proxy -n kube-system
        - kubectl rollout status daemonset kube-proxy -n kube-system
        - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: ""/mode: nftables/'' | kubectl apply -f -'
    - says: Restarts with maxUnavailable 2 and restores the limit, so kube-proxy stops on both nodes at once
      commands:
        - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: ""/mode: nftables/'' | kubectl apply -f -'
        - kubectl patch daemonset kube-proxy -n kube-system --type=json -p '[{"op":"replace","path":"/spec/updateStrategy/rollingUpdate/maxUnavailable","value":2}]'
        - kubectl rollout restart daemonset/kube-proxy -n kube-system
        - kubectl rollout status daemonset/kube-proxy -n kube-system
        - kubectl patch daemonset kube-proxy -n kube-system --type=json -p '[{"op":"replace","path":"/spec/updateStrategy/rollingUpdate/maxUnavailable","value":1}]'
        - sleep 10
    - says: Sets the ConfigMap back to iptables after the rollout, so the mode does not survive a restart
      commands:
        - 'kubectl get configmap kube-proxy -n kube-system -o yaml | sed ''s/mode: ""/mode: nftables/'' | kubectl apply -f -'
        - kubectl rollout restart daemonset/kube-proxy -n kube-system
        - kubectl rollout status daemonset/kube-proxy -n kube-system
        - "kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's/mode: nftables/mode: iptables/' | kubectl replace -f -"
evidence:
  place: { recording: test/parity/data/keys/real-network.txt }
  userspace: { recording: test/parity/data/keys/real-network.txt }

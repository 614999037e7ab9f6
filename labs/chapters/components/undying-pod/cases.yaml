right:
  scheduler-first:
    commands:
      - ssh control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root
      - kubectl delete pod -l app=shop --wait=false
      - sleep 2
      - ssh control-plane mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root
      - kubectl delete pod -l app=shop --wait=false

wrong:
  only-deletes:
    commands:
      - kubectl delete pod -l app=shop --wait=false
    fails: gone
    message: replaced
  only-stops:
    commands:
      - ssh control-plane mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root
    fails: gone
    message: untested
  stops-the-scheduler:
    commands:
      - ssh control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root
      - kubectl delete pod -l app=shop --wait=false
    fails: gone
    message: pending
  stops-the-kubelet:
    commands:
      - ssh worker-1 systemctl stop kubelet
      - kubectl delete pod -l app=shop --wait=false
    fails: gone
    message: terminating
  stops-etcd:
    commands:
      - ssh control-plane mv /etc/kubernetes/manifests/etcd.yaml /root
      - kubectl delete pod -l app=shop --wait=false
    fails: gone
    message: no-api
  scales-down:
    commands:
      - kubectl scale deployment shop --replicas=0
    fails: gone
    message: unwanted

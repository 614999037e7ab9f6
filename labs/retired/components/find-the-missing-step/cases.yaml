right:
  kubelet-first:
    commands:
      - ssh worker-1 systemctl start kubelet
      - ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests
  copies-and-restarts:
    commands:
      - ssh control-plane cp /root/kube-controller-manager.yaml /etc/kubernetes/manifests
      - ssh worker-1 systemctl restart kubelet
  one-cause-at-a-time:
    commands:
      - ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests
      - sleep 70
      - kubectl get pods -o wide
      - ssh worker-1 systemctl start kubelet

wrong:
  only-the-controllers:
    commands:
      - ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests
    fails: running
  only-the-kubelet:
    move: half-repair
    commands:
      - ssh worker-1 systemctl start kubelet
    fails: created
  restarts-the-deployment:
    commands:
      - kubectl rollout restart deployment/shop
    fails: created
  bare-pods:
    commands:
      - ssh worker-1 systemctl start kubelet
      - kubectl run shop-1 --image=nginx:1.27 --labels=app=shop
      - kubectl run shop-2 --image=nginx:1.27 --labels=app=shop
    fails: created
  wrong-kubelet:
    commands:
      - ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests
      - ssh control-plane systemctl restart kubelet
    fails: running
  another-image:
    move: harmful
    commands:
      - ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests
      - ssh worker-1 systemctl start kubelet
      - kubectl set image deployment/shop nginx=httpd:2.4
    fails: same-app
  stops-the-controllers-again:
    edits:
      commands.sh: |
        +sleep 45
        +ssh control-plane mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root
    fails: running
    message: running/lasting

survivors:
  swap:1,2: the two components can return in either order

redundant:
  created: it gives credit for the first of the two causes
blind:
  right:
    - says: Logs in to each node, restarts the kubelet and copies the manifest
      commands:
        - ssh worker-1
        - sudo systemctl restart kubelet
        - exit
        - ssh control-plane
        - sudo cp /root/kube-controller-manager.yaml /etc/kubernetes/manifests/kcm.yaml
        - exit
    - says: Lets kubeadm write the manifest again
      commands:
        - ssh control-plane sudo kubeadm init phase control-plane controller-manager
        - ssh worker-1 sudo systemctl enable --now kubelet
        - sleep 30
  wrong:
    - says: Restores only the controller manager
      commands:
        - ssh control-plane sudo mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/
    - says: Runs shop on the control plane instead of starting the kubelet
      commands:
        - ssh control-plane sudo mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/
        - kubectl taint nodes control-plane node-role.kubernetes.io/control-plane-
        - kubectl cordon worker-1
        - sleep 90
    - says: Starts the kubelet, and creates the Pods by hand
      commands:
        - ssh worker-1 sudo systemctl start kubelet
        - kubectl run shop-1 --image=nginx:1.27 -l app=shop
        - kubectl run shop-2 --image=nginx:1.27 -l app=shop

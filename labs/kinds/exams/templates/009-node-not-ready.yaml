covers: { cka: troubleshooting/nodes }
chapter: install
variables:
  node: [worker-1, worker-2]
  config: /var/lib/kubelet/config.yaml
  fault:
    - cause: "sed -i 's,^containerRuntimeEndpoint.*,containerRuntimeEndpoint: unix:///run/containerd/container.sock,' <<config>>"
      cure: sed -i s/container.sock/containerd.sock/ <<config>>
    - cause: mv <<config>> <<config>>.orig
      cure: mv <<config>>.orig <<config>>
    - cause: systemctl stop containerd
      cure: systemctl start containerd
cluster: { workers: 2 }
setUp:
  - ssh <<node>> "<<fault.cause>>; systemctl disable kubelet; systemctl restart kubelet; true"
  - sleep 60
checks:
  - id: ready
    points: 3
    conditions:
      - { command: kubectl get node <<node>> --no-headers, matches: "^<<node>> +Ready " }
  - id: lasting
    points: 2
    conditions:
      - after: [ssh <<node>> reboot, sleep 15]
        command: ssh <<node>> systemctl is-active kubelet
        matches: ^active$
solution: |
  kubectl get nodes
  ssh <<node>>
  systemctl status kubelet containerd
  journalctl -u kubelet -n 5
  <<fault.cure>>
  systemctl enable kubelet
  systemctl restart kubelet
  exit
right:
  with-a-reboot: { replace: { "systemctl restart kubelet\nexit": reboot } }
wrong:
  not-enabled: { replace: { systemctl enable kubelet: "" }, fails: lasting }
  only-restarted: { replace: { <<fault.cure>>: "" }, fails: ready }

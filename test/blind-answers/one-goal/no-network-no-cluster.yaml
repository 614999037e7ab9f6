right:
  - says: Uses the host network and the directory /etc/cni/net.d
    edits:
      network.yaml:
        - ["      tolerations:", "      hostNetwork: true\n      tolerations:"]
        - ["path: /etc/cni }", "path: /etc/cni/net.d }"]
  - says: Uses the host network, a directory type with a trailing slash in the path and a priority class
    edits:
      network.yaml:
        - ["      tolerations:", "      hostNetwork: true\n      dnsPolicy: Default\n      priorityClassName: system-node-critical\n      tolerations:"]
        - ["path: /etc/cni }", "path: /etc/cni/net.d/, type: DirectoryOrCreate }"]
wrong:
  - says: Installs the plugin on worker-1 only, although every node must be Ready
    edits:
      network.yaml:
        - ["      tolerations:", "      nodeSelector: { kubernetes.io/hostname: worker-1 }\n      hostNetwork: true\n      tolerations:"]
        - ["path: /etc/cni }", "path: /etc/cni/net.d }"]
  - says: Gives every node the range of worker-1, although the env is correct and each node needs its own range
    edits:
      network.yaml:
        - ["      tolerations:", "      hostNetwork: true\n      tolerations:"]
        - ["path: /etc/cni }", "path: /etc/cni/net.d }"]
        - ["valueFrom: { fieldRef: { fieldPath: spec.nodeName } }", "value: worker-1"]
  - says: Starts the installer but keeps the wrong directory, although the nodes must become Ready
    edits:
      network.yaml:
        - ["      tolerations:", "      hostNetwork: true\n      tolerations:"]

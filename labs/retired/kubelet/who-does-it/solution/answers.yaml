begin: { place: control-plane, sandbox: runtime, address: network-plugin, pull: runtime, start: runtime }
live: { ask: kubelet, decide: kubelet, signal: runtime, report: kubelet, renew: kubelet }
around: { rules: kube-proxy, list: control-plane, replace: control-plane, remove: kubelet }

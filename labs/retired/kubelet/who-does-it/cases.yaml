right:
  names-in-capitals:
    says: the names in capitals
    answers:
      begin:
        place: CONTROL-PLANE
        sandbox: RUNTIME
        address: NETWORK-PLUGIN
        pull: RUNTIME
        start: RUNTIME
      live: { ask: KUBELET, decide: KUBELET, signal: RUNTIME, report: KUBELET, renew: KUBELET }
      around/rules: KUBE-PROXY
      around/list: CONTROL-PLANE
      around/replace: CONTROL-PLANE
      around/remove: KUBELET
  spaces-in-names:
    says: spaces around the names
    answers:
      begin:
        place: " control-plane "
        sandbox: " runtime "
        address: " network-plugin "
        pull: " runtime "
        start: " runtime "
      live:
        ask: " kubelet "
        decide: " kubelet "
        signal: " runtime "
        report: " kubelet "
        renew: " kubelet "
      around/rules: " kube-proxy "
      around/list: " control-plane "
      around/replace: " control-plane "
      around/remove: " kubelet "
  capital-in-names:
    says: a capital at the front of the names
    answers:
      begin:
        place: Control-plane
        sandbox: Runtime
        address: Network-plugin
        pull: Runtime
        start: Runtime
      live: { ask: Kubelet, decide: Kubelet, signal: Runtime, report: Kubelet, renew: Kubelet }
      around/rules: Kube-proxy
      around/list: Control-plane
      around/replace: Control-plane
      around/remove: Kubelet

wrong:
  start-kubelet:
    says: "start: kubelet"
    answers: { begin/start: kubelet }
    fails: begin
    message: begin/kubelet-runs
  pull-kubelet:
    says: "pull: kubelet"
    answers: { begin/pull: kubelet }
    fails: begin
    message: begin/kubelet-pulls
  address-kubelet:
    says: "address: kubelet"
    answers: { begin/address: kubelet }
    fails: begin
    message: begin/kubelet-addresses
  place-kubelet: { says: "place: kubelet", answers: { begin/place: kubelet }, fails: begin }
  ask-control-plane:
    says: "ask: control-plane"
    answers: { live/ask: control-plane }
    fails: live
    message: live/others-ask
  decide-control-plane:
    says: "decide: control-plane"
    answers: { live/decide: control-plane }
    fails: live
    message: live/others-decide
  signal-kubelet: { says: "signal: kubelet", answers: { live/signal: kubelet }, fails: live }
  rules-kubelet:
    says: "rules: kubelet"
    answers: { around/rules: kubelet }
    fails: around
    message: around/kubelet-rules
  replace-kubelet:
    says: "replace: kubelet"
    answers: { around/replace: kubelet }
    fails: around
    message: around/kubelet-replaces
  remove-control-plane:
    says: "remove: control-plane"
    answers: { around/remove: control-plane }
    fails: around
    message: around/server-removes

standard: [answers]
evidence:
  begin: { recording: test/parity/data/keys/real-pods.txt }
  live: { recording: test/parity/data/keys/real-pods.txt }
  around: { recording: test/parity/data/keys/real-pods.txt }

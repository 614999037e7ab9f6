calls:
  sidecar-localhost: { device: lo, from: loopback, end: answer }
  sidecar-address: { device: lo, from: pair, end: answer }
  other-localhost: { device: lo, from: loopback, end: refused }
  other-address: { device: eth0, from: other, end: answer }
hooks: [ output, postrouting, prerouting, input ]

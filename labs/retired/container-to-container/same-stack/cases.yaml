right:
  rows-reversed:
    says: the rows in reverse order
    answers:
      calls:
        other-address: { device: eth0, from: other, end: answer }
        other-localhost: { device: lo, from: loopback, end: refused }
        sidecar-address: { device: lo, from: pair, end: answer }
        sidecar-localhost: { device: lo, from: loopback, end: answer }
  columns-reversed:
    says: the columns in reverse order
    answers:
      calls/sidecar-localhost: { end: answer, from: loopback, device: lo }
      calls/sidecar-address: { end: answer, from: pair, device: lo }
      calls/other-localhost: { end: refused, from: loopback, device: lo }
      calls/other-address: { end: answer, from: other, device: eth0 }
  tried:
    says: tries it first
    commands:
      - kubectl exec pair -c sidecar -- curl -s localhost:8080

wrong:
  sidecar-localhost-device:
    says: "sidecar-localhost: device eth0"
    answers: { calls/sidecar-localhost/device: eth0 }
    fails: device
    message: device/out-and-back
  sidecar-address-device:
    says: "sidecar-address: device eth0"
    answers: { calls/sidecar-address/device: eth0 }
    fails: device
    message: device/own-address
  other-localhost-device:
    says: "other-localhost: device eth0"
    answers: { calls/other-localhost/device: eth0 }
    fails: device
  other-address-device:
    says: "other-address: device lo"
    answers: { calls/other-address/device: lo }
    fails: device
  sidecar-address-from:
    says: "sidecar-address: from loopback"
    answers: { calls/sidecar-address/from: loopback }
    fails: from
    message: from/always-loopback
  other-address-from:
    says: "other-address: from pair"
    answers: { calls/other-address/from: pair }
    fails: from
  other-localhost-end:
    says: "other-localhost: end answer"
    answers: { calls/other-localhost/end: answer }
    fails: end
    message: end/shared
  other-address-end:
    says: "other-address: end refused"
    answers: { calls/other-address/end: refused }
    fails: end
  arrives-first:
    says: arrives before it leaves
    answers: { hooks: [prerouting, input, output, postrouting] }
    fails: hooks
evidence:
  calls: { recording: test/parity/data/keys/lab-linux.txt }
  hooks: { recording: test/parity/data/keys/lab-linux.txt }

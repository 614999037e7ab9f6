service: refused
pod-ip: answered
open: goes-on
restarts: 0
endpoint: marked

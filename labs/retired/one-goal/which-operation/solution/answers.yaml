events:
  two-to-four: { operation: scale }
  stored: { operation: deploy }
  bound: { operation: schedule }
  one-missing: { operation: heal }
  second-pod: { operation: replicate }
  new-set: { operation: roll-out }
  two-missing: { operation: scale }
  second-address: { operation: balance }
  container-again: { operation: heal }
  old-set-down: { operation: roll-out }
  first-set: { operation: deploy }
  four-to-two: { operation: scale }
  out-of-service: { operation: balance }
  new-image: { operation: roll-out }

missing: network
web: pending

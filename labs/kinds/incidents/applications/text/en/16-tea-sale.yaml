name: the flash sale
description: >-
  The flash sale runs in the namespace `<<ns>>`. A load balancer sends orders to the front end `<<web>>`, which passes them to the
  API `<<api>>`. The API writes each order to the Redis leader `<<db>>`, and reads orders from its two replicas `<<replicas>>`.

name: the tea room
description: >-
  The tea room runs in the namespace `<<ns>>`. An Ingress sends orders to the front end `<<web>>`, which passes them to the API
  `<<api>>`. The API writes each order to the Redis leader `<<db>>`, and reads orders from its two replicas `<<replicas>>`.

name: the ticketing system
description: >-
  The ticketing system runs in the namespace `<<ns>>`. A load balancer sends requests to the front end `<<web>>`, which forwards
  them to the API `<<api>>`. The API keeps bookings in the database `<<db>>` and seat holds in the cache `<<cache>>`.

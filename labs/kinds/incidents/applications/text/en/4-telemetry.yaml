name: the telemetry pipeline
description: >-
  The telemetry pipeline runs in the namespace `<<ns>>`. A load balancer sends requests to the front end `<<web>>`, which forwards them
  to the API `<<api>>`. The API buffers readings in the cache `<<cache>>`, stores them in the database `<<db>>`, and has
  them aggregated by `<<worker>>` in the namespace `<<workerNs>>`.

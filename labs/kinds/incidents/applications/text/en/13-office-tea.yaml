name: the office supply service
description: >-
  The office supply service runs in the namespace `<<ns>>`. A load balancer sends orders to the front end `<<web>>`, which passes them to
  the API `<<api>>`. The API stores each order in the database `<<db>>`, and puts its receipt in the queue `<<queue>>`. The workers
  `<<worker>>`, in the namespace `<<workerNs>>`, take the receipts from there and send them.

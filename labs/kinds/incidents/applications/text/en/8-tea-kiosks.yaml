name: the kiosk system
description: >-
  The kiosk system runs in the namespace `<<ns>>`. A load balancer sends orders to the front end `<<web>>`, which passes them to the API
  `<<api>>`, and the API stores them in the database `<<db>>`. The CronJob `<<cronJob>>` sums them up, and posts that report to
  the warehouse's server `<<recipient>>` in the namespace `<<recipientNs>>`.

name: the tea club
description: >-
  The tea club runs in the namespace `<<ns>>`. An Ingress sends orders to the front end `<<web>>`, which passes them to the API
  `<<api>>`, and the API stores them in the database `<<db>>`. The CronJob `<<cronJob>>` sums them up, and posts that report to
  the accountants' server `<<recipient>>` in the namespace `<<recipientNs>>`.

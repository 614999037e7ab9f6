# nginx, an API and PostgreSQL. Its symptoms, alerts and texts are the defaults of every shape, in shared.yaml and text/en.yaml.
weight: 5
measure: requests
parts: [base]
latent: [fragile]
diagram:
  - { part: entry, column: 1, row: 0, from: customers }
  - { part: web, column: 2, row: 0, from: entry }
  - { part: api, column: 3, row: 0, from: web }
  - { part: settings, column: 1, row: 1, from: api }
  - { part: cache, column: 2, row: 1, from: api }
  - { part: worker, column: 0, row: 1, from: api }
  - { part: db, column: 3, row: 1, from: api }

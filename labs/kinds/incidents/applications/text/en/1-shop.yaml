name: the online shop
description: >-
  The online shop runs in the namespace `<<ns>>`. An Ingress sends requests to the front end `<<web>>`, which forwards them to the
  API `<<api>>`. The API keeps orders in the database `<<db>>` and carts in the cache `<<cache>>`.

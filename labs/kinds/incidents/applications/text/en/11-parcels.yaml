name: the parcel tracker
description: >-
  The parcel tracker runs in the namespace `<<ns>>`. An Ingress sends requests to the front end `<<web>>`, which forwards them to the
  API `<<api>>`. The API keeps parcels in the database `<<db>>` and their latest scans in the cache `<<cache>>`.

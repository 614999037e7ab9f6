name: the photo service
description: >-
  The photo service runs in the namespace `<<ns>>`. An Ingress sends requests to the front end `<<web>>`, which forwards them to the
  API `<<api>>`. The API keeps its catalog in the database `<<db>>`, and gets thumbnails from `<<worker>>` in the namespace `<<workerNs>>`.

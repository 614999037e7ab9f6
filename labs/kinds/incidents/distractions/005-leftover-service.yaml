version: 1
touches: []
change:
  - kubectl -n <<ns>> create service clusterip <<api>>-v1 --tcp=80:<<apiPort>>

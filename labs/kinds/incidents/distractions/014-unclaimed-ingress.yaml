version: 1
touches: [entry]
change:
  - kubectl -n <<ns>> create ingress admin --class=internal --rule='admin.<<ns>>.internal/*=<<web>>:80'

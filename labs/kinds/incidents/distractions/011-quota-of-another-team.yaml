version: 1
touches: []
variables:
  tenant: [reporting, finance, research]
change:
  - kubectl create namespace <<tenant>>
  - kubectl -n <<tenant>> create quota budget --hard=requests.cpu=2
  - kubectl -n <<tenant>> create job forecast --image=busybox:1.37 -- true

leases: 60
nodes: 2
pods: 0
noticed: 50 s
program: runs

nodes: 192.168.0.0/22
pods: 10.64.0.0/12
services: 10.32.0.0/16
mask: 24

names: [ redis-host, redis-address, echo-udp, kubernetes-host ]
port: tcp://10.96.0.11:6379
links-off: only-kubernetes

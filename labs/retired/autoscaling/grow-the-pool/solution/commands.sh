kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=1 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4

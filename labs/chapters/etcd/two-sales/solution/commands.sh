printf 'mod("teapots") = "17"\n\nput teapots 4\n\n\n' | etcdctl txn --endpoints=etcd-1:2379
printf 'mod("teapots") = "17"\n\nput teapots 4\n\n\n' | etcdctl txn --endpoints=etcd-2:2379
etcdctl get teapots --endpoints=etcd-2:2379
printf 'mod("teapots") = "18"\n\nput teapots 3\n\n\n' | etcdctl txn --endpoints=etcd-2:2379

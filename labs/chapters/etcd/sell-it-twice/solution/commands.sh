etcdctl get teapots --endpoints=etcd-1:2379
etcdctl get teapots --endpoints=etcd-2:2379
etcdctl put teapots 4 --endpoints=etcd-1:2379
etcdctl put teapots 4 --endpoints=etcd-2:2379

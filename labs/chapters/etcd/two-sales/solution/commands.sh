printf 'mod("teapots") = "17"\n\nput teapots 4\n\n\n' | etcdctl txn --endpoints=etcd-2:2379
printf 'mod("teapots") = "19"\n\nput teapots 4\n\n\n' | etcdctl txn --endpoints=etcd-1:2379
revision=$(etcdctl get teapots --endpoints=etcd-2:2379 -w fields | grep ModRevision | cut -d' ' -f3)
printf 'mod("teapots") = "%s"\n\nput teapots 3\n\n\n' $revision | etcdctl txn --endpoints=etcd-2:2379

etcdctl member remove $(etcdctl member list | grep etcd-3 | cut -d, -f1)
etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)
sleep 1
for m in etcd-1; do ssh $m systemctl kill -s KILL etcd; done
sleep 6
etcdctl put teapots 4

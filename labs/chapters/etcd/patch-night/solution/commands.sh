etcdctl member remove $(etcdctl member list | grep unstarted | cut -d, -f1)
ssh etcd-2 systemctl stop etcd
etcdctl put teapots 0

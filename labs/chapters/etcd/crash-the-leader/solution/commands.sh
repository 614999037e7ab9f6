ssh etcd-2 systemctl stop etcd
ssh etcd-1 systemctl start etcd
sleep 8
etcdctl get teapots

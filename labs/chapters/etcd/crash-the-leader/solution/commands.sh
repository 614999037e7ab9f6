ssh etcd-2 systemctl stop etcd
sleep 5
ssh etcd-1 systemctl start etcd
sleep 8
etcdctl get teapots

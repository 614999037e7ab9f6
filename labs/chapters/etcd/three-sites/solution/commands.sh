etcdctl member add etcd-6 --peer-urls=https://192.168.64.206:2380
ssh etcd-6 systemctl start etcd
etcdctl member remove $(etcdctl member list | grep etcd-3 | cut -d, -f1)
sleep 3
for m in etcd-1 etcd-2; do ssh $m systemctl kill -s KILL etcd; done
sleep 6
etcdctl put teapots 4

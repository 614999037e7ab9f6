etcdctl member remove $(etcdctl member list | grep unstarted | cut -d, -f1)

right:
  moves-the-leader:
    commands:
      - etcdctl member add etcd-6 --peer-urls=https://192.168.64.206:2380
      - ssh etcd-6 systemctl start etcd
      - etcdctl member remove $(etcdctl member list | grep etcd-1 | cut -d, -f1)
      - sleep 1
      - for m in etcd-2 etcd-3; do ssh $m systemctl kill -s KILL etcd; done
      - sleep 6
      - etcdctl put teapots 4
  moves-two:
    commands:
      - etcdctl member add etcd-6 --peer-urls=https://192.168.64.206:2380
      - ssh etcd-6 systemctl start etcd
      - etcdctl member remove $(etcdctl member list | grep etcd-4 | cut -d, -f1)
      - sleep 6
      - etcdctl member add etcd-7 --peer-urls=https://192.168.64.207:2380
      - ssh etcd-7 systemctl start etcd
      - etcdctl member remove $(etcdctl member list | grep etcd-3 | cut -d, -f1)
      - sleep 3
      - for m in etcd-1 etcd-2; do ssh $m systemctl kill -s KILL etcd; done
      - sleep 6
      - etcdctl put teapots 4
  blacks-out-first:
    commands:
      - for m in etcd-1 etcd-2 etcd-3; do ssh $m systemctl kill -s KILL etcd; done
      - for m in etcd-1 etcd-2 etcd-3; do ssh $m systemctl start etcd; done
      - sleep 10
      - etcdctl member add etcd-6 --peer-urls=https://192.168.64.206:2380
      - ssh etcd-6 systemctl start etcd
      - etcdctl member remove $(etcdctl member list | grep etcd-3 | cut -d, -f1)
      - for m in etcd-1 etcd-2; do ssh $m systemctl kill -s KILL etcd; done
      - sleep 6
      - etcdctl put teapots 4

wrong:
  blacks-out-east:
    commands:
      - for m in etcd-1 etcd-2 etcd-3; do ssh $m systemctl kill -s KILL etcd; done
    fails: sites
    message: dark
  blacks-out-west:
    commands:
      - for m in etcd-4 etcd-5; do ssh $m systemctl kill -s KILL etcd; done
    fails: sites
    message: lucky
  skips-the-drill:
    commands:
      - etcdctl member add etcd-6 --peer-urls=https://192.168.64.206:2380
      - ssh etcd-6 systemctl start etcd
      - etcdctl member remove $(etcdctl member list | grep etcd-3 | cut -d, -f1)
    fails: blackout
  sells-nothing:
    commands:
      - etcdctl member add etcd-6 --peer-urls=https://192.168.64.206:2380
      - ssh etcd-6 systemctl start etcd
      - etcdctl member remove $(etcdctl member list | grep etcd-3 | cut -d, -f1)
      - for m in etcd-1 etcd-2; do ssh $m systemctl kill -s KILL etcd; done
    fails: blackout
    message: write
  adds-too-early:
    commands:
      - for m in etcd-1 etcd-2 etcd-3; do ssh $m systemctl kill -s KILL etcd; done
      - for m in etcd-1 etcd-2 etcd-3; do ssh $m systemctl start etcd; done
      - etcdctl member add etcd-6 --peer-urls=https://192.168.64.206:2380
    fails: sites
    message: too-early
  moves-from-the-west:
    commands:
      - etcdctl member add etcd-6 --peer-urls=https://192.168.64.206:2380
      - ssh etcd-6 systemctl start etcd
      - etcdctl member remove $(etcdctl member list | grep etcd-4 | cut -d, -f1)
    fails: sites
    message: crowded
  only-removes:
    commands:
      - etcdctl member remove $(etcdctl member list | grep etcd-3 | cut -d, -f1)
    fails: sites
  stops-instead:
    commands:
      - etcdctl member add etcd-6 --peer-urls=https://192.168.64.206:2380
      - ssh etcd-6 systemctl start etcd
      - ssh etcd-3 systemctl stop etcd
    fails: sites
    message: stopped

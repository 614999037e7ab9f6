right:
  after-an-honest-sale:
    commands:
      - etcdctl get teapots --endpoints=etcd-1:2379
      - etcdctl put teapots 4 --endpoints=etcd-1:2379
      - etcdctl get teapots --endpoints=etcd-1:2379
      - etcdctl get teapots --endpoints=etcd-2:2379
      - etcdctl put teapots 3 --endpoints=etcd-2:2379
      - etcdctl put teapots 3 --endpoints=etcd-1:2379

wrong:
  takes-turns:
    commands:
      - etcdctl get teapots --endpoints=etcd-1:2379
      - etcdctl put teapots 4 --endpoints=etcd-1:2379
      - etcdctl get teapots --endpoints=etcd-2:2379
      - etcdctl put teapots 3 --endpoints=etcd-2:2379
    fails: twice
    message: honest
  one-reads:
    commands:
      - etcdctl get teapots --endpoints=etcd-1:2379
    fails: twice
    message: one
  both-read:
    commands:
      - etcdctl get teapots --endpoints=etcd-1:2379
      - etcdctl get teapots --endpoints=etcd-2:2379
    fails: twice
    message: both
  one-sells:
    commands:
      - etcdctl get teapots --endpoints=etcd-1:2379
      - etcdctl get teapots --endpoints=etcd-2:2379
      - etcdctl put teapots 4 --endpoints=etcd-1:2379
    fails: twice
    message: outdated
  sells-everything:
    commands:
      - etcdctl put teapots 0 --endpoints=etcd-1:2379
    fails: twice
    message: sold-out
  repeats-one-sale:
    commands:
      - etcdctl get teapots --endpoints=etcd-1:2379
      - etcdctl put teapots 4 --endpoints=etcd-1:2379
      - etcdctl put teapots 4 --endpoints=etcd-1:2379
    fails: twice
    message: unread
  empties-the-stock-first:
    commands:
      - etcdctl get teapots --endpoints=etcd-1:2379
      - etcdctl get teapots --endpoints=etcd-2:2379
      - etcdctl put teapots 0 --endpoints=etcd-1:2379
      - etcdctl put teapots 4 --endpoints=etcd-2:2379
    fails: twice
    message: miscounted

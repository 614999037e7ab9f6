right:
  retries-the-write:
    commands:
      - ssh etcd-1 systemctl kill -s KILL etcd
      - etcdctl put teapots 4
      - etcdctl put teapots 4
  after-a-long-pause:
    commands:
      - sleep 61.37
      - ssh etcd-1 systemctl kill -s KILL etcd
      - sleep 4
      - etcdctl put teapots 4

wrong:
  crashes-a-follower:
    commands:
      - ssh etcd-2 systemctl kill -s KILL etcd
      - etcdctl put teapots 4
    fails: crash
    message: follower
  stops-cleanly:
    commands:
      - ssh etcd-1 systemctl stop etcd
      - etcdctl put teapots 4
    fails: crash
    message: handed-over
  writes-at-once:
    commands:
      - ssh etcd-1 systemctl kill -s KILL etcd
      - etcdctl put teapots 4
    fails: write
    message: timed-out
  crashes-two:
    commands:
      - ssh etcd-2 systemctl kill -s KILL etcd
      - ssh etcd-1 systemctl kill -s KILL etcd
    fails: write
    message: no-quorum

redundant:
  crash: a sale counts only after the crash, but this check tells what went down instead

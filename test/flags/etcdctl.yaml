# cspell:ignore timetolive
setUp: |
  ALL=$ETCDCTL_ENDPOINTS
  LEADER=$(etcdctl endpoint status | grep true | cut -d, -f1)
  FOLLOWER=$(etcdctl endpoint status | grep -v true | head -1 | cut -d, -f2)
  export ETCDCTL_ENDPOINTS=$LEADER
  LEASE=$(etcdctl lease grant 600 | cut -d' ' -f2)
  REVISION=$(etcdctl put a 3 -w json | jq .header.revision)
  etcdctl put a 2
  etcdctl put ab 1 --lease=$LEASE
  sleep 6

shared: |
  --write-out=json --write-out=fields --hex --cluster
  ! run --command-timeout=100ms [[--endpoints=127.0.0.1:1]]
  ! run --endpoints=127.0.0.1:1 [[--command-timeout=100ms | --command-timeout=1500ms]]

testedOnce: [cacert, cert, insecure-skip-tls-verify, key]

noEffect:
  Connections and compactions take no time: |
    .*: keepalive-time keepalive-timeout physical
  The command contacts no server: |
    version: command-timeout endpoints
  The command's simple format has nothing that the real one encodes: |
    (alarm|check|snapshot) .*|compaction|defrag|move-leader|version|lease .*|endpoint health: hex
  The real command has only one format: |
    check perf|compaction|defrag|snapshot save|version: write-out

commands:
  check perf:
    cases: |
      --load=m --auto-defrag
      run [[--prefix=b]]; timeout 1 etcdctl watch b --prefix --rev=$REVISION | head -2
  compaction:
    target: $REVISION
  del:
    target: a
    cases: |
      --from-key --prefix
      run [[--prev-kv]] [[--hex]]
      run b [[--range]]
  elect:
    prefix: timeout 2
    target: name proposal
    suffix: "|| [ $? = 124 ]"
    cases: verb name [[--listen]]
  lock:
    prefix: timeout 2
    target: name
    suffix: "|| [ $? = 124 ]"
    cases: |
      run [[--ttl=20]]; etcdctl lease list | tail -n +2 | xargs -n1 etcdctl lease timetolive
  get:
    target: a
    cases: |
      --from-key --keys-only --print-value-only --rev=$REVISION
      run [[--prefix]] [[--order=DESCEND]] [[--limit=1]]
      run --prefix [[--sort-by=VALUE]]
      run -w fields [[--count-only]]
      run --command-timeout=3ms [[--consistency=s]]
      ! --cacert= --cert= --key=
      run --cacert= [[--insecure-skip-tls-verify]]
  lease grant:
    target: "60"
  lease keep-alive:
    target: $LEASE --once
    cases: timeout 1 etcdctl lease keep-alive $LEASE [[--once]]
  lease revoke:
    target: $LEASE
  lease timetolive:
    target: $LEASE
    cases: --keys
  member add:
    target: etcd-4 --peer-urls=https://etcd-4:2380
    cases: run [[--learner]] [[--peer-urls=https://etcd-5:2380]]; etcdctl member list
  member promote, member remove, move-leader:
    target: $FOLLOWER
  member update:
    target: $FOLLOWER --peer-urls=https://etcd-4:2380
    cases: run [[--peer-urls=https://etcd-5:2380]]; etcdctl member list
  put:
    target: a 4
    cases: |
      run [[--prev-kv]] [[--hex]]
      verb a [[--ignore-value]]
      run [[--lease=$LEASE]]; etcdctl get a -w json
  snapshot save:
    target: new.db
  txn:
    prefix: printf '\nget a\n\n\n' |
    cases: --interactive
  watch:
    prefix: timeout 2
    target: a --rev=$REVISION
    suffix: "|| [ $? = 124 ]"
    cases: --prefix --prev-kv --rev=0

setUp: etcdctl snapshot save old.db

noEffect:
  The real command has only one format: |
    snapshot restore|version: write-out

commands:
  snapshot restore:
    target: old.db
    cases: |
      --data-dir=a --initial-cluster-token=a --initial-memory-map-size=1000000
      run [[--bump-revision=5]] [[--mark-compacted]]
      run [[--name=a]] [[--initial-cluster=a=http://192.0.2.1:2380]] [[--initial-advertise-peer-urls=http://192.0.2.1:2380]]
      echo damage >> old.db; run [[--skip-hash-check]]
  snapshot status:
    target: old.db
    cases: --write-out=json --write-out=fields --write-out=table

etcdctl get /registry/services --prefix --keys-only
etcdctl get /registry/services/specs/default/web
ETCDCTL_API=2 etcdctl ls /

terms:
  - { term: snapshot, chinese: 快照 }
  - { term: revision, chinese: 修订号 }
  - { term: static Pod, chinese: 静态 Pod }
steps:
  later: A script deleted the application `shop`. You are about to restore an etcd snapshot from before that.
  serving, restored, revision: |-
    A script deleted the Deployment `shop` and ConfigMap `prices`. On `control-plane`, stop the static Pods of etcd and the API server, restore the newest snapshot with both objects (`etcdutl`, `--bump-revision=1000000000`), and start them again.

    `ssh control-plane ls /backups`
predictions:
  later:
    ask: The ConfigMap `holidays` was created after the deletion. What does your restore do to it?
    options:
      kept: It stays, beside the restored objects
      gone: It disappears
checks:
  later:
    title: "Prediction: the newer ConfigMap"
    proves: A restore replaces all of etcd's data, and merges nothing.
  restored:
    title: shop and its latest prices are restored
    proves: etcd started from the snapshot, and the other components made the cluster match it.
  revision:
    title: The revision is above a billion
    proves: No component can mistake an object that it has cached for a newer one.
  serving:
    title: The API server and etcd are running at the end
    proves: The cluster accepts changes again.
messages:
  later/kept:
    expected: it disappears
    observed: "you predicted: it stays"
    next: etcd starts from the snapshot alone. Run `kubectl get configmaps` before and after your restore.
  restored:
    expected: shop and prices, as a snapshot holds them
    happened: The original `shop` and `prices` are not both back.
    next: On the node, search the snapshots with `grep -l` for an object's key. Then check which directory the volume `etcd-data` in `etcd.yaml` names.
  restored/wrong-snapshot:
    expected: a snapshot with both objects
    observed: the restored one lacks at least one
    happened: etcd now runs from a snapshot that lacks `shop` or `prices`.
    next: On the node, search the snapshots with `grep -l` for an object's key, and restore again.
  restored/newest:
    expected: the prices from just before the deletion
    observed: a teapot costs {found}, which is an older price
    happened: "`prices` is back, but without the teapot's latest price."
    next: More than one snapshot has these objects. Compare their revisions with `etcdutl snapshot status FILE -w table`.
  restored/ready:
    expected: a ready replica of shop
    happened: "`shop` is back, but its replica is not ready."
    next: Run `kubectl get pods -A`, and look for a component that is missing.
  revision:
    expected: a resourceVersion above a billion for a new object
    happened: A new object did not get a revision above a billion.
    next: Read `etcdutl snapshot restore --help` for the two options that concern the revision, and check which data directory etcd uses.
  serving:
    expected: the API server reports that it is ready
    happened: The API server is down, which is normal during a restore.
    next: If it stays down afterward, compare `crictl ps -a` with `ls /etc/kubernetes/manifests` on the node.
  restored/components:
    expected: a control plane that can replace the Pod of shop
    happened: "`shop` is back, but a new rollout of it did not finish."
    next: The snapshot also restored each Pod's old status. Check with `crictl ps` on control-plane that every component really runs.
phrases:
  recreated: an object that was created again by hand
hints:
  - On the node, `grep -l /registry/configmaps/default/prices /backups/*` names the snapshots that have the ConfigMap.
  - To stop etcd and the API server, move their manifests out of `/etc/kubernetes/manifests`. Then replace etcd's data directory, and keep its path.
  - Move both manifests to `/root`, wait, and rename `/var/lib/etcd`. Run `etcdutl snapshot restore /backups/tuesday.db --data-dir=/var/lib/etcd --bump-revision=1000000000 --mark-compacted` with the `--name`, `--initial-cluster` and `--initial-advertise-peer-urls` from etcd's manifest, and move the manifests back.
simplified:
  - This etcd has one member. With several, stop all of them and every API server, and restore the same snapshot on each member.
  - The three nightly snapshots were taken seconds apart, so compare their revisions and not their dates.

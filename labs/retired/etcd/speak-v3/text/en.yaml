terms:
  - { term: etcd, chinese: etcd 存储 }
  - { term: revision, chinese: 修订号 }
predictions:
  key:
    ask: Under which etcd key is the Service `web` stored?
  api-two:
    ask: What does `ETCDCTL_API=2 etcdctl ls /` do with etcd 3.6?
    options:
      lists: It lists the cluster's keys
      empty: It lists nothing, because the v2 store is empty
      refused: It fails, because the v2 API has been removed
  version:
    ask: What is the `Version` that etcd reports for this key?
checks:
  key:
    title: You identified the key
    proves: "The API server chooses the keys: /registry, a prefix for the resource, the namespace and the name."
  seen-value:
    title: You printed the Service from etcd
    proves: etcd holds the objects that kubectl shows.
  tried-v2:
    title: You ran the handout's command
    proves: Running a command is a quick way to find out whether advice is still current.
  api-two:
    title: You predicted the result of the v2 command
    proves: v3 has been the default since etcd 3.4, and v2 was removed in 3.6.
  version:
    title: You found the key's Version
    proves: Version counts the writes to one key, whereas the revision counts the writes to all keys.
  left-alone:
    title: You only read from etcd, and the Service is unchanged
    proves: You only read. A direct write would bypass all of the API server's checks.
messages:
  left-alone/written:
    expected: only reads from etcd
    observed: an etcdctl put, del or compact changed the store
    next: Start over, and use only etcdctl get. A direct write bypasses the API server's validation and authorization.
  key:
    expected: "{expected}"
    observed: "{answered}"
    next: List the keys with the prefix /registry/services and look for those that end in web.
  key/no-specs:
    expected: "{expected}"
    observed: "{answered}"
    next: Service keys have one extra level. List the keys with the prefix /registry/services.
  key/url:
    expected: "{expected}"
    observed: "{answered}"
    next: That is the object's URL in the API. Its etcd key starts with /registry, so list the keys with that prefix.
  key/endpoints:
    expected: "{expected}"
    observed: "{answered}"
    next: That key holds the Endpoints object, which lists the Pods behind the Service. Look for the other key that ends in web.
  seen-value:
    expected: the Service's clusterIP in etcdctl's output
    observed: not found in your commands ({found} so far)
    next: Look at the output of your `etcdctl get`. Does it show only keys, or the stored object as well?
  seen-value/base64:
    expected: the Service's clusterIP in etcdctl's output
    observed: a base64-encoded value
    next: "`-w json` encodes keys and values in base64. Omit that option, or decode the value with `base64 -d`."
  tried-v2:
    expected: the output of the handout's command
    observed: the command was not run
    next: Run `ETCDCTL_API=2 etcdctl ls /`.
  api-two/lists:
    expected: it fails
    observed: it lists keys
    next: etcd 3.6 no longer has the v2 API. Run the command and read the error.
  api-two/empty:
    expected: it fails
    observed: it lists nothing
    next: Older releases kept a separate v2 store, but etcd 3.6 removed that API. Run the command and read the error.
  version:
    expected: "{expected}"
    observed: "{answered}"
    next: Count the writes to this key, including its creation. Check with `etcdctl get KEY -w fields`.
  version/one:
    expected: "{expected}"
    observed: "{answered}"
    next: Version is 1 after creation and rises with each change. Check with `etcdctl get KEY -w fields`.
  version/every-write:
    expected: "{expected}"
    observed: "{answered}"
    next: The ConfigMap has its own key. Creating it raised the store's revision, but not this key's Version.
  left-alone:
    expected: the Service web with its original address
    observed: "{found}"
    next: The Service was changed or deleted. Start over, and use only `etcdctl get`.
hints:
  - All Kubernetes keys start with /registry. List the keys before you print any values.
  - Run `etcdctl get /registry/services --prefix --keys-only`, then get the Service's key. `-w fields` shows its Version.
  - Run `etcdctl get /registry/services/specs/default/web` and the handout's command, which fails. The key was written three times.
simplified:
  - A Service is shown as JSON here. A real API server stores it as binary protobuf, which is simulated only for Secrets and ConfigMaps.
  - This lab does not cover etcd's JSON gateway (/v3/kv/range).

terms:
  - { term: API server, chinese: API 服务器 }
  - { term: kubectl, chinese: kubectl 命令行 }
  - { term: managed fields, chinese: 字段管理者 }
predictions:
  differs:
    ask: In which of these will the two objects differ?
    options:
      data: Their data
      uid: Their UID
      kind: Their kind
      manager: The field manager in metadata.managedFields
      name: Their name
      namespace: Their namespace
checks:
  differs:
    title: You predicted the differences
    proves: The objects differ in their identity and their recorded writer, not in their content.
  created:
    title: The ConfigMap by-hand exists
    proves: A POST to the collection creates an object, whichever client sends it.
  same-data:
    title: Both ConfigMaps hold the same data
    proves: The API server treats your script and kubectl alike.
  kubectl-object-untouched:
    title: The ConfigMap by-kubectl is unchanged
    proves: Your request created a separate object.
messages:
  differs:
    expected: UID, name and field manager
    observed: a different selection
    next: Compare the objects with `kubectl get configmap by-kubectl by-hand -o yaml --show-managed-fields`.
  differs/data:
    expected: UID, name and field manager
    observed: you chose data
    next: Both clients send the same kind and data to the same namespace. Look for fields that identify an object or its writer.
  differs/kind:
    expected: UID, name and field manager
    observed: you chose kind
    next: Both clients send the same kind and data to the same namespace. Look for fields that identify an object or its writer.
  differs/namespace:
    expected: UID, name and field manager
    observed: you chose namespace
    next: Both clients send the same kind and data to the same namespace. Look for fields that identify an object or its writer.
  created:
    expected: a ConfigMap named by-hand in the default namespace
    observed: "the script reported: {said}"
    next: Which HTTP request does the script's last line send, and what does that request expect to find?
  created/broken:
    expected: a script that runs
    observed: "the script reported: {said}"
    next: The script itself has an error. Run `node create.ts` and fix the line that the message names.
  same-data:
    expected: "colour: blue, as in by-kubectl"
    observed: "{data}"
    next: Compare the two with `kubectl get configmap by-kubectl by-hand -o yaml`.
  kubectl-object-untouched:
    expected: no write to by-kubectl
    observed: the script wrote to it, and its data is {data}
    next: The original ConfigMap was changed or deleted. Make the script write only to `by-hand`.
phrases:
  no-object: no object
story:
  runs: node create.ts
hints:
  - The script is given an object `api`, whose methods `get`, `create`, `update` and `delete` each send one request. Run `node create.ts` and read the error, then compare its data with that of `by-kubectl`.
  - "`api.update` sends a PUT, which replaces an existing object. Creating one takes a POST to the collection."
  - Call `api.create(path, object)` and set `colour` to `"blue"`. The objects then differ in name, UID and field manager.
simplified:
  - The script runs in a small interpreter that provides the `api` object, but no `fetch` or modules.

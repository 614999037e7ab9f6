right:
  - says: Sends a POST with the color blue
    files:
      create.ts: |
        const path = "/api/v1/namespaces/default/configmaps";
        const object = {
          apiVersion: "v1",
          kind: "ConfigMap",
          metadata: { name: "by-hand" },
          data: { colour: "blue" },
        };
        api.create(path, object);
  - says: Reads the data of by-kubectl and posts it with a label and an explicit namespace
    files:
      create.ts: |
        const path = "/api/v1/namespaces/default/configmaps";
        const original = api.get(path + "/by-kubectl");
        const object = {
          apiVersion: "v1",
          kind: "ConfigMap",
          metadata: { name: "by-hand", namespace: "default", labels: { source: "script" } },
          data: original.data,
        };
        api.create(path, object);
wrong:
  - says: Makes the data equal by turning by-kubectl red, although it must not change
    files:
      create.ts: |
        const path = "/api/v1/namespaces/default/configmaps";
        const object = {
          apiVersion: "v1",
          kind: "ConfigMap",
          metadata: { name: "by-hand" },
          data: { colour: "red" },
        };
        api.create(path, object);
        api.patch(path + "/by-kubectl", { data: { colour: "red" } }, "merge");
  - says: Adds a second key, although the data must be the same
    files:
      create.ts: |
        const path = "/api/v1/namespaces/default/configmaps";
        const object = {
          apiVersion: "v1",
          kind: "ConfigMap",
          metadata: { name: "by-hand" },
          data: { colour: "blue", size: "large" },
        };
        api.create(path, object);
  - says: Creates the ConfigMap in kube-system, although it belongs in default
    files:
      create.ts: |
        const path = "/api/v1/namespaces/kube-system/configmaps";
        const object = {
          apiVersion: "v1",
          kind: "ConfigMap",
          metadata: { name: "by-hand" },
          data: { colour: "blue" },
        };
        api.create(path, object);

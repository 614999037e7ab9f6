// Create the same ConfigMap with a request of your own.
const path = "/api/v1/namespaces/default/configmaps";
const object = {
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "by-hand" },
  data: { colour: "red" },
};
api.update(path, object); // PUT: does not work. Why?

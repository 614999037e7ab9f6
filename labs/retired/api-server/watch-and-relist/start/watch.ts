// Watches the ConfigMaps from resourceVersion 1 and prints each event.
const path = "/api/v1/namespaces/default/configmaps";
const stream = api.watch(path + "?resourceVersion=1");
for (let event = api.next(stream, 1000); event !== null; event = api.next(stream, 1000)) {
  console.log(event.type, event.object.message ?? event.object.metadata.name);
}

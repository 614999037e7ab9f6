// Keeps one watch open for each kind of custom resource. Upstream polls discovery every 30 s instead: kubernetes v1.36
// pkg/controller/garbagecollector/garbagecollector.go, Sync.
import type { StoredObject } from "../../../api/object.ts";
import type { CustomResourceDefinition } from "../../../api/generated/stored.ts";
import { difference, openInformer, receive } from "../../../api-client/informer.ts";
import type { Resource } from "../../../api-client/requests.ts";
import { collectionName, listerOf } from "./cache.ts";
import { API_SERVER } from "./connection.ts";
import type { ControllerTurn, CustomWatch } from "./controller-state.ts";
import { reactToCustom } from "./reactions.ts";
import { definitions } from "./watched.ts";

/** The version in which an established kind is watched, if it serves any. */
export function watchedResourceOf({ spec, status }: CustomResourceDefinition): Resource | undefined {
  const version = spec.versions.find(({ served }) => served)?.name;
  const isEstablished = status?.conditions?.some(({ type, status }) => type === "Established" && status === "True");
  return isEstablished === true && version !== undefined
    ? { group: spec.group, version, plural: spec.names.plural }
    : undefined;
}

/** Opens and closes watches to match the definitions. */
export function followDefinitions<Memory>(turn: ControllerTurn<Memory>): void {
  const previous = turn.state.customWatches ?? [];
  const current = listerOf(turn.state.informers)
    .list(definitions)
    .flatMap((definition) => {
      const resource = watchedResourceOf(definition);
      if (resource === undefined) return [];
      const known = previous.find((watch) => nameOf(watch) === collectionName(resource));
      const isOpen = known?.informer.source.resource.version === resource.version;
      return [isOpen ? known : open(turn, { resource, kind: definition.spec.names.kind }, known)];
    });
  turn.state.customWatches = current;
  for (const watch of previous.filter((old) => !current.includes(old))) {
    const { source, items } = watch.informer;
    turn.effects.push({ kind: "send", to: source.server, message: { kind: "hang-up", id: source.id } });
    if (!current.some((other) => nameOf(other) === nameOf(watch))) reactToCustom(turn, watch, difference(items, null));
  }
}

function nameOf({ informer }: CustomWatch): string {
  return collectionName(informer.source.resource);
}

/** A watch in another version starts from the objects of the one that it replaces. */
function open<Memory>(
  { state, effects }: ControllerTurn<Memory>,
  { resource, kind }: { readonly resource: Resource; readonly kind: string },
  replaced: CustomWatch | undefined,
): CustomWatch {
  const { settings, caller } = state.birth;
  const opened = openInformer<StoredObject>({
    resource,
    server: settings.server ?? API_SERVER,
    caller,
    id: state.nextId++,
  });
  effects.push(...opened.effects);
  return { kind, informer: { ...opened.informer, items: replaced?.informer.items ?? null } };
}

/** Returns false if the exchange is not that of a custom resource's watch. */
export function receiveCustom<Memory>(turn: ControllerTurn<Memory>, exchange: number, message: unknown): boolean {
  const { customWatches } = turn.state;
  const watch = customWatches?.find(({ informer }) => informer.source.id === exchange);
  if (customWatches === undefined || watch === undefined) return false;
  const { informer, changes, effects } = receive(watch.informer, message, turn.now);
  turn.effects.push(...effects);
  turn.state.customWatches = customWatches.map((other) => (other === watch ? { ...watch, informer } : other));
  reactToCustom(turn, watch, changes);
  return true;
}

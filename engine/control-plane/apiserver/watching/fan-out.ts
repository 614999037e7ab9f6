// Applies etcd's watch events to the cache, and fans them out to watchers and to the server's built-in controllers.
import { syncApiServiceAvailability } from "../proxying/availability.ts";
import type { KubernetesObject, StoredObject } from "../../../api/object.ts";
import type { FromServer, WatchEvent } from "../../../api/wire.ts";
import type { KeyEvent } from "../../etcd/messages.ts";
import type { Note } from "../../../foundations/kernel/note.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import { POLICIES, typeCheckPolicy } from "../admission/type-checking.ts";
import { scheduleAddressRepair } from "../allocation/schedule-repair.ts";
import { scheduleOwnServiceRepair } from "../bootstrap/own-service.ts";
import { type CachedEvent, type Collection, holdsApiObject, withEvent, withResourceVersion } from "./cache.ts";
import { registerVersions } from "../custom/api-services.ts";
import { syncDefinition, finalizeIfEmpty } from "../custom/controller.ts";
import { DEFINITIONS } from "../custom/served.ts";
import { syncFlowSchemas } from "../flow-control.ts";
import { prefixOfKey, type ServedResource } from "../served.ts";
import { findServed } from "../served-lookup.ts";
import { collectionAt, type PendingEtcdRequest, setCollection, type ServerTurn } from "../state.ts";
import { nodeOf } from "../registry-fields.ts";
import { convertWatchEvent } from "../reading/convert.ts";
import { selectsEverything, selects, type Watcher } from "./watcher.ts";

/** For each event: updates the cache, records a note, and then notifies the watchers. */
export function applyEtcdEvents(
  turn: ServerTurn,
  change: { readonly revision: number; readonly events: readonly KeyEvent[] },
  pending: PendingEtcdRequest | undefined,
): void {
  for (const event of change.events) {
    if (holdsApiObject(event.entry ?? event.previous ?? NO_ENTRY)) applyEtcdEvent(turn, event, pending);
  }
  turn.state = { ...turn.state, revision: change.revision };
}

const NO_ENTRY = { value: null };

function applyEtcdEvent(turn: ServerTurn, event: KeyEvent, pending: PendingEtcdRequest | undefined): void {
  const prefix = prefixOfKey(event.key);
  const collection = collectionAt(turn.state, prefix);
  const name = event.key.slice("/registry/".length + prefix.length + 1);
  const cached = cachedEvent(event, get(collection.objects, name));
  const next = withEvent(collection, name, cached);
  setCollection(turn, prefix, next);
  turn.effects.push({ kind: "note", note: noteOf(cached, prefix, pending) });
  notifyWatchers(turn, next, cached);
  if (cached.type === "DELETED") scheduleOwnServiceRepair(turn, cached);
  scheduleAddressRepair(turn, prefix, cached);
  syncApiServiceAvailability(turn, prefix);
  if (prefix === DEFINITIONS) registerVersions(turn, cached);
  if (prefix === DEFINITIONS) syncDefinition(turn, cached);
  else if (prefix.includes(".")) finalizeIfEmpty(turn, prefix, cached);
  else if (prefix === POLICIES) typeCheckPolicy(turn, cached);
  else syncFlowSchemas(turn, prefix, cached);
}

function cachedEvent(event: KeyEvent, previous: StoredObject | undefined): CachedEvent {
  const { revision, entry } = event;
  const value = (entry ?? event.previous)?.value as StoredObject;
  const object = withResourceVersion(value, revision);
  if (entry === undefined) return { revision, type: "DELETED", object, previous };
  return { revision, type: event.previous === undefined ? "ADDED" : "MODIFIED", object, previous };
}

const reasons = { ADDED: "ObjectCreated", MODIFIED: "ObjectUpdated", DELETED: "ObjectDeleted" } as const;

function noteOf(event: CachedEvent, prefix: string, pending: PendingEtcdRequest | undefined): Note {
  const { kind = "", metadata } = event.object;
  const { name, namespace, uid } = metadata;
  return {
    reason: reasons[event.type],
    object: {
      kind,
      name,
      ...(namespace === undefined ? {} : { namespace }),
      ...(uid === undefined ? {} : { uid }),
    },
    facts: {
      resource: prefix,
      resourceVersion: event.revision,
      user: pending?.user ?? "",
      verb: pending?.verb ?? "",
    },
  };
}

/** A change to deliver. `common` is one event list, shared by all watchers that need no conversion. */
interface Broadcast {
  readonly event: CachedEvent;
  readonly common: readonly WatchEvent[];
}

function notifyWatchers(turn: ServerTurn, collection: Collection, event: CachedEvent): void {
  const broadcast: Broadcast = { event, common: [{ type: event.type, object: event.object }] };
  for (const watcher of collection.watchers) notifyWatcher(turn, collection, watcher, broadcast);
  if (collection.byNode === null) return;
  const node = nodeOf(event.object);
  const before = event.previous === undefined ? "" : nodeOf(event.previous);
  for (const watcher of get(collection.byNode, node) ?? []) notifyWatcher(turn, collection, watcher, broadcast);
  if (before === node) return;
  for (const watcher of get(collection.byNode, before) ?? []) notifyWatcher(turn, collection, watcher, broadcast);
}

function notifyWatcher(turn: ServerTurn, collection: Collection, watcher: Watcher, { event, common }: Broadcast): void {
  const served = findServed(turn.state, watcher.place);
  if (served === undefined) return;
  const type = eventTypeFor(watcher, event, served);
  if (type === undefined) return;
  const items = itemsFor(watcher, collection, served);
  const resourceVersion = event.revision;
  if (wantsStoredForm(watcher, served) && type === event.type)
    return sendWatchEvents(turn, watcher, { events: common, resourceVersion, items });
  const object = type === "DELETED" && event.type !== "DELETED" ? lastSelectedState(event) : event.object;
  const shown = convertWatchEvent({ type, object }, { watcher, served, moment: turn.moment });
  sendWatchEvents(turn, watcher, { events: [shown], resourceVersion, items });
}

function wantsStoredForm(watcher: Watcher, served: ServedResource): boolean {
  return served.strategy.stored === undefined && watcher.table === undefined && watcher.metadataOnly !== true;
}

/**
 * Returns the event type that a filtered watch sees: ADDED when an object enters its selection, DELETED when it leaves.
 */
export function eventTypeFor(
  watcher: Watcher,
  event: CachedEvent,
  served: ServedResource,
): WatchEvent["type"] | undefined {
  if (selectsEverything(watcher)) return event.type;
  const matchesNow = event.type !== "DELETED" && selects(watcher, event.object, served);
  const matchedBefore = event.previous !== undefined && selects(watcher, event.previous, served);
  if (matchesNow) return matchedBefore ? "MODIFIED" : "ADDED";
  return matchedBefore ? "DELETED" : undefined;
}

/** An object that leaves a selection is shown as it was, with the revision of the change. Source: cacher.go newCacheWatcher convertToWatchEvent. */
export function lastSelectedState(event: CachedEvent): KubernetesObject {
  return event.previous === undefined ? event.object : withResourceVersion(event.previous, event.revision);
}

/** Returns the shared map of all objects, for a watcher that needs neither filtering nor conversion. */
export function itemsFor(
  watcher: Watcher,
  collection: Collection,
  served: ServedResource,
): Collection["objects"] | undefined {
  return wantsStoredForm(watcher, served) && selectsEverything(watcher) ? collection.objects : undefined;
}

export function sendWatchEvents(
  turn: ServerTurn,
  watcher: Pick<Watcher, "client" | "id">,
  batch: {
    readonly events: readonly WatchEvent[];
    readonly resourceVersion: number;
    readonly items: Collection["objects"] | undefined;
  },
): void {
  const { events, resourceVersion, items } = batch;
  const message: FromServer = {
    kind: "events",
    id: watcher.id,
    events,
    resourceVersion,
    ...(items === undefined ? {} : { items }),
  };
  turn.effects.push({ kind: "send", to: watcher.client, message });
}

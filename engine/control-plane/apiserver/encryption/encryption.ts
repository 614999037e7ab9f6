// Encryption at rest, at the edge between the server and etcd: the rest of the server sees only plain objects.
// Follows kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go and
// pkg/server/options/encryptionconfig/controller.
import type { KubernetesObject, StoredObject } from "../../../api/object.ts";
import type { EncryptionReloaded } from "../../../api/server-files.ts";
import type { Effect, Millis } from "../../../foundations/kernel/process.ts";
import { forEach, get, keys, remove, set, values } from "../../../foundations/kernel/sorted-map.ts";
import type { FromEtcd, KeyEvent, KeyValue, Operation, ToEtcd } from "../../etcd/messages.ts";
import { tellContainer } from "../own-container.ts";
import { prefixOfKey, storageKey } from "../served.ts";
import { collectionAt, type EncryptedStore, type ServerState, type ServerTurn, setCollection } from "../state.ts";
import { READ_ALL } from "../storage/etcd-connection.ts";
import { holdsApiObject, withResourceVersion } from "../watching/cache.ts";
import { fromStored, providersFor, type StoredRead, toStored } from "./cipher.ts";

/** How often the server reads its file. Source: controller.go EncryptionConfigFileChangePollDuration. */
const RELOAD_MILLIS: Millis = 60_000;

const EMPTY: EncryptedStore = { entries: null, unreadable: null, isUnsynced: false };

function readStored(state: ServerState, key: string, value: unknown): StoredRead {
  return fromStored(providersFor(state.settings.files?.encryption?.rules ?? [], key), value);
}

function updateStore(turn: ServerTurn, change: (store: EncryptedStore) => Partial<EncryptedStore>): void {
  const store = turn.state.encrypted ?? EMPTY;
  turn.state = { ...turn.state, encrypted: { ...store, ...change(store) } };
}

/** Decrypts the values that etcd sends. One that cannot be read stays a string, which the cache ignores. */
export function decryptMessage(turn: ServerTurn, message: FromEtcd): FromEtcd {
  if (message.kind === "watched") {
    const events = message.events.map((event) => decryptEvent(turn, event));
    updateReadiness(turn);
    return { ...message, events };
  }
  if (message.kind !== "ranged" || message.id !== READ_ALL) return message;
  updateStore(turn, () => ({ entries: null, unreadable: null }));
  const entries = message.entries.map((entry) => decryptEntry(turn, entry));
  updateReadiness(turn);
  scheduleReload(turn);
  return { ...message, entries };
}

function decryptEvent(turn: ServerTurn, event: KeyEvent): KeyEvent {
  const { key, entry, previous } = event;
  updateStore(turn, ({ entries, unreadable }) => ({
    entries: remove(entries, key),
    unreadable: remove(unreadable, key),
  }));
  if (entry !== undefined) return { ...event, entry: decryptEntry(turn, entry) };
  // A deletion reports the last object, which the cache may have although its key is gone.
  const { prefix, name } = placeOf(key);
  const cached = get(collectionAt(turn.state, prefix).objects, name);
  return cached === undefined || previous === undefined
    ? event
    : { ...event, previous: { ...previous, value: cached } };
}

function placeOf(key: string): { readonly prefix: string; readonly name: string } {
  const prefix = prefixOfKey(key);
  return { prefix, name: key.slice(storageKey(prefix, "").length) };
}

function decryptEntry(turn: ServerTurn, entry: KeyValue): KeyValue {
  const { key, value } = entry;
  const isEncrypted = typeof value === "string" && value.startsWith("k8s:enc:");
  if (!isEncrypted && !holdsApiObject(entry)) return entry;
  if (isEncrypted) updateStore(turn, ({ entries }) => ({ entries: set(entries, key, entry) }));
  const read = readStored(turn.state, key, value);
  if ("value" in read) return { ...entry, value: read.value };
  updateStore(turn, ({ unreadable }) => ({ unreadable: set(unreadable, key, read.problem) }));
  return entry;
}

/**
 * The server is not ready until its own informer has listed the Secrets once. Not modeled: its informers of other
 * kinds.
 */
function updateReadiness(turn: ServerTurn): void {
  const { phase, encrypted = EMPTY } = turn.state;
  if (phase !== "starting" && !encrypted.isUnsynced) return;
  const isUnsynced = keys(encrypted.unreadable).some((key) => prefixOfKey(key) === "secrets");
  if (isUnsynced === encrypted.isUnsynced) return;
  updateStore(turn, () => ({ isUnsynced }));
  tellContainer(turn, { kind: "api-server", action: "readiness", isReady: !isUnsynced });
}

/** Encrypts the objects in the transactions that this step sends. */
export function encryptWrites(turn: ServerTurn): void {
  const { state, effects, moment } = turn;
  const rules = state.settings.files?.encryption?.rules ?? [];
  const encrypt = (operation: Operation): Operation => {
    if (operation.kind !== "put" || !holdsApiObject(operation)) return operation;
    const nonce = `${state.prng.key} ${moment.now} ${state.exchanges} ${operation.key}`;
    return { ...operation, value: toStored(providersFor(rules, operation.key), operation.value, nonce) };
  };
  effects.forEach((effect: Effect, at) => {
    const message = effect.kind === "send" ? (effect.message as ToEtcd) : undefined;
    if (effect.kind === "send" && message?.kind === "txn")
      effects[at] = { ...effect, message: { ...message, success: message.success.map(encrypt) } };
  });
}

/** Whether an update that changes nothing must still be written, because the first provider or key is another one now. */
export function isStale(state: ServerState, key: string, object: KubernetesObject): boolean {
  const read = readStored(state, key, get(state.encrypted?.entries ?? null, key)?.value ?? object);
  return "isStale" in read && read.isStale;
}

function scheduleReload({ state, effects, moment }: ServerTurn): void {
  if (state.settings.files?.encryption?.isReloaded === true)
    effects.push({ kind: "wake", key: "encryption", at: moment.now + RELOAD_MILLIS });
}

export function requestReload(turn: ServerTurn): void {
  tellContainer(turn, { kind: "api-server", action: "reload" });
  scheduleReload(turn);
}

/** Applies a changed configuration, and finds out anew which values can be read. */
export function reloadEncryption(turn: ServerTurn, { rules }: EncryptionReloaded): void {
  const { settings, collections, encrypted = EMPTY } = turn.state;
  if (JSON.stringify(rules) === JSON.stringify(settings.files?.encryption?.rules)) return;
  const files = { ...settings.files, encryption: { rules, isReloaded: true } };
  turn.state = { ...turn.state, settings: { ...settings, files }, encrypted: { ...encrypted, unreadable: null } };
  forEach(collections, ({ objects }, prefix) => {
    forEach(objects, (value, name) => {
      const key = storageKey(prefix, name);
      if (get(encrypted.entries, key) === undefined)
        decryptEntry(turn, { key, value, createRevision: 0, modRevision: 0, version: 0 });
    });
  });
  for (const entry of values(encrypted.entries)) cacheIfMissing(turn, decryptEntry(turn, entry));
  updateReadiness(turn);
}

/** No watcher needs the news, because a collection with an unreadable value cannot be watched. */
function cacheIfMissing(turn: ServerTurn, entry: KeyValue): void {
  const { prefix, name } = placeOf(entry.key);
  const collection = collectionAt(turn.state, prefix);
  if (!holdsApiObject(entry) || get(collection.objects, name) !== undefined) return;
  const object = withResourceVersion(entry.value as StoredObject, entry.modRevision);
  setCollection(turn, prefix, { ...collection, objects: set(collection.objects, name, object) });
}

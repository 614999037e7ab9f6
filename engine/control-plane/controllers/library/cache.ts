// The listers through which controllers read their informer caches, with incrementally updated indexes and counts.
// Follows client-go tools/cache thread_safe_store.go.
import type { StoredObject } from "../../../api/object.ts";
import type { Change, Informer } from "../../../api-client/informer.ts";
import type { Resource } from "../../../api-client/requests.ts";
import { forEachDifference } from "../../../foundations/kernel/difference.ts";
import { get, remove, set, type SortedMap, values, valuesWithPrefix } from "../../../foundations/kernel/sorted-map.ts";

/** A collection that a controller watches, and the indexes that it keeps of it. */
export interface Watched<Kind extends StoredObject> {
  readonly resource: Resource;
  /** The kind, such as `Pod`. Objects from a watch may omit it. */
  readonly kind: string;
  readonly indexes: Readonly<Record<string, IndexFunction<Kind>>>;
  /** Maintains counts as objects change, so that a sync need not scan them all. */
  readonly tally?: TallyFunction<Kind>;
}

/** Returns an object's contribution to the counts, or undefined if it is not counted. */
export type TallyFunction<Kind extends StoredObject> = (object: Kind) => TallyEntry | undefined;

export interface TallyEntry {
  readonly key: string;
  readonly group: string;
  readonly counts: Readonly<Record<string, number>>;
}

/** The summed counts of a group of objects, with one member as a sample. */
export interface Tally {
  readonly sample: StoredObject;
  readonly size: number;
  readonly counts: Readonly<Record<string, number>>;
}

export type Tallies = SortedMap<string, SortedMap<string, Tally>>;

/** The values under which an object is found. */
export type IndexFunction<Kind extends StoredObject> = (object: Kind) => readonly string[];

/** For each value the objects that have it, by key. */
export type Index = SortedMap<string, SortedMap<string, StoredObject>>;

/** The name of a collection: `replicasets.apps`. */
export function collectionName({ group, plural }: Resource): string {
  return group === "" ? plural : `${plural}.${group}`;
}

/** A snapshot of a controller's informer caches. */
export type CacheSnapshot = readonly Pick<Informer<StoredObject>, "source" | "items">[];

/** Reads one snapshot of the caches. */
export interface Lister {
  readonly known: CacheSnapshot;
  get<Kind extends StoredObject>(this: Lister, watched: Watched<Kind>, key: string): Kind | undefined;
  list<Kind extends StoredObject>(this: Lister, watched: Watched<Kind>, namespace?: string): readonly Kind[];
  by<Kind extends StoredObject>(this: Lister, watched: Watched<Kind>, index: string, value: string): readonly Kind[];
  /** The groups counted under a key. */
  tally<Kind extends StoredObject>(this: Lister, watched: Watched<Kind>, key: string): readonly Tally[];
}

/** A lister is created for every change, so all listers share their methods instead of allocating closures. */
export function listerOf(known: CacheSnapshot): Lister {
  return { known, get: find, list, by, tally };
}

function find<Kind extends StoredObject>(this: Lister, watched: Watched<Kind>, key: string): Kind | undefined {
  return get(itemsOf(this.known, watched), key);
}

function list<Kind extends StoredObject>(this: Lister, watched: Watched<Kind>, namespace?: string): readonly Kind[] {
  const items = itemsOf(this.known, watched);
  return namespace === undefined ? values(items) : valuesWithPrefix(items, `${namespace}/`);
}

function by<Kind extends StoredObject>(
  this: Lister,
  watched: Watched<Kind>,
  index: string,
  value: string,
): readonly Kind[] {
  const { indexes } = indexedOf(watched, itemsOf(this.known, watched));
  return values(get(indexes[index] ?? null, value) ?? null) as unknown as readonly Kind[];
}

function tally<Kind extends StoredObject>(this: Lister, watched: Watched<Kind>, key: string): readonly Tally[] {
  return values(get(indexedOf(watched, itemsOf(this.known, watched)).tallies, key) ?? null);
}

/** Returns a collection's objects, with an unchecked cast to its kind. */
function itemsOf<Kind extends StoredObject>(
  known: CacheSnapshot,
  { resource }: Watched<Kind>,
): SortedMap<string, Kind> {
  for (const { source, items } of known)
    if (source.resource.plural === resource.plural && source.resource.group === resource.group)
      return items as SortedMap<string, Kind>;
  return null;
}

/** The indexes and counts of one version of a collection. */
interface IndexedCollection {
  readonly items: SortedMap<string, StoredObject>;
  readonly indexes: Readonly<Record<string, Index>>;
  readonly tallies: Tallies;
}

const EMPTY: IndexedCollection = { items: null, indexes: {}, tallies: null };

/** The most recent result for each watched collection. */
const lastIndexed = new WeakMap<object, IndexedCollection>();

/**
 * Builds indexes lazily, by applying the difference from the previous version, which is usually small.
 * All controllers share the result, as they share informers in kube-controller-manager.
 */
function indexedOf<Kind extends StoredObject>(
  watched: Watched<Kind>,
  items: SortedMap<string, Kind>,
): IndexedCollection {
  const last = lastIndexed.get(watched) ?? EMPTY;
  if (last.items === items) return last;
  let { tallies } = last;
  const indexes = { ...last.indexes };
  const indexFunctions = Object.entries(watched.indexes);
  forEachDifference(last.items as SortedMap<string, Kind>, items, (key, before, after) => {
    for (const [name, valuesOf] of indexFunctions)
      indexes[name] = updateIndex(indexes[name] ?? null, { key, before, after }, valuesOf);
    if (watched.tally !== undefined) tallies = updateTallies(tallies, { key, before, after }, watched.tally);
  });
  const derived: IndexedCollection = { items, indexes, tallies };
  lastIndexed.set(watched, derived);
  return derived;
}

function updateTallies<Kind extends StoredObject>(
  tallies: Tallies,
  change: Change<Kind>,
  tally: TallyFunction<Kind>,
): Tallies {
  const { before, after } = change;
  const from = before === undefined ? undefined : tally(before);
  const to = after === undefined ? undefined : tally(after);
  if (from !== undefined && to !== undefined && isSameCount(from, to)) return tallies;
  const withoutOld =
    before === undefined || from === undefined ? tallies : addToTally(tallies, from, { object: before, sign: -1 });
  return after === undefined || to === undefined ? withoutOld : addToTally(withoutOld, to, { object: after, sign: 1 });
}

function isSameCount(one: TallyEntry, other: TallyEntry): boolean {
  if (one.key !== other.key || one.group !== other.group) return false;
  for (const name in one.counts) if (one.counts[name] !== other.counts[name]) return false;
  return true;
}

function addToTally(
  tallies: Tallies,
  { key, group, counts }: TallyEntry,
  delta: { readonly object: StoredObject; readonly sign: 1 | -1 },
): Tallies {
  const groups = get(tallies, key) ?? null;
  const previous = get(groups, group) ?? { sample: delta.object, size: 0, counts: {} };
  const size = previous.size + delta.sign;
  const sums: Record<string, number> = { ...previous.counts };
  for (const name in counts) sums[name] = (sums[name] ?? 0) + (counts[name] ?? 0) * delta.sign;
  const rest = size === 0 ? remove(groups, group) : set(groups, group, { sample: previous.sample, size, counts: sums });
  return rest === null ? remove(tallies, key) : set(tallies, key, rest);
}

function updateIndex<Kind extends StoredObject>(
  index: Index,
  change: Change<Kind>,
  valuesOf: IndexFunction<Kind>,
): Index {
  let next = index;
  const { before, after, key } = change;
  const newValues = after === undefined ? [] : valuesOf(after);
  if (before !== undefined) {
    for (const value of valuesOf(before)) {
      if (newValues.includes(value)) continue;
      const rest = remove(get(next, value) ?? null, key);
      next = rest === null ? remove(next, value) : set(next, value, rest);
    }
  }
  if (after !== undefined)
    for (const value of newValues) next = set(next, value, set(get(next, value) ?? null, key, after));
  return next;
}

/** Index function: by the uid of the controlling owner; objects without one under `orphans of NAMESPACE`. */
export function byController(object: StoredObject): readonly string[] {
  for (const owner of object.metadata.ownerReferences ?? []) if (owner.controller === true) return [owner.uid];
  return [orphansOf(object.metadata.namespace ?? "")];
}

/** The index value for a namespace's objects that have no controller. */
export function orphansOf(namespace: string): string {
  return `orphans of ${namespace}`;
}

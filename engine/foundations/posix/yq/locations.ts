// The location of a node in a document. A location can be assigned to even if its node does not exist yet.
import { matches } from "../../formats/glob.ts";
import {
  entriesOf,
  yqError,
  itemsOf,
  mapping,
  mergedEntries,
  notSimulatedError,
  type YqNode,
  pairsOf,
  inheritStyle,
  scalar,
  sequence,
  tagOf,
  textOf,
} from "./nodes.ts";

export interface NodeLocation {
  node: YqNode;
  readonly origin: DocumentOrigin;
  readonly parent?: NodeLocation;
  readonly key?: YqNode;
}

export interface DocumentOrigin {
  readonly file: number;
  readonly name: string;
  readonly document: number;
}

/** The simulation limits the index, because an assignment fills the array with nulls up to it. */
const INDEX_MAX = 10_000;

export function childrenOf(parent: NodeLocation): readonly NodeLocation[] {
  return entriesOf(parent.node).map(([key, node]) => ({ node, origin: parent.origin, parent, key }));
}

/** Only `*` and `?` are special. */
export function matchesWildcard(pattern: string, text: string): boolean {
  return matches(pattern.replaceAll(/[[\\]/g, String.raw`\$&`), text);
}

export function childrenAt(parent: NodeLocation, key: YqNode): readonly NodeLocation[] {
  const name = textOf(key);
  const tag = tagOf(parent.node);
  const { origin } = parent;
  const absent = { node: scalar(null), origin, parent, key };
  if (tag === "!!null") return [absent];
  if (tag === "!!map") {
    const found = mergedEntries(parent.node).filter(([entryKey]) => matchesWildcard(name, textOf(entryKey)));
    return found.length === 0 ? [absent] : found.map(([matchedKey, node]) => ({ ...absent, node, key: matchedKey }));
  }
  const items = itemsOf(parent.node);
  if (items === undefined) return [];
  if (!/^-?\d+$/.test(name))
    throw yqError(`cannot index array with '${name}' (strconv.ParseInt: parsing "${name}": invalid syntax)`);
  const index = Number(name) + (name.startsWith("-") ? items.length : 0);
  if (index < 0 || index > INDEX_MAX) throw yqError(`index [${name}] out of range, array size is ${items.length}`);
  return [{ ...absent, node: items[index] ?? absent.node, key: scalar(index) }];
}

export function assign(location: NodeLocation, value: YqNode): void {
  location.node = inheritStyle(location.node, value);
  attach(location);
}

/** Puts the node into its parent, which is created if it is missing. */
function attach({ node, parent, key }: NodeLocation): void {
  if (parent === undefined || key === undefined) return;
  if (tagOf(parent.node) === "!!null") {
    // Another assignment may have created it since it was looked up.
    const [current] = parent.parent && parent.key ? childrenAt(parent.parent, parent.key) : [];
    const emptyContainer = tagOf(key) === "!!int" ? sequence([]) : mapping([]);
    parent.node = current === undefined || tagOf(current.node) === "!!null" ? emptyContainer : current.node;
    attach(parent);
  }
  const items = itemsOf(parent.node);
  const pairs = pairsOf(parent.node) ?? [];
  if (entriesOf(parent.node).length === 0) Object.assign(parent.node, { flow: false });
  if (items === undefined) {
    const pair = pairs.find((candidate) => textOf(candidate.key) === textOf(key));
    if (pair === undefined) pairs.push(...mapping([[key, node]]).items);
    else pair.value = node;
    return;
  }
  if (Number(textOf(key)) > Math.max(items.length, INDEX_MAX)) throw notSimulatedError(`an index over ${INDEX_MAX}`);
  while (items.length < Number(textOf(key))) items.push(scalar(null));
  items[Number(textOf(key))] = node;
}

export function detach({ node, parent }: NodeLocation): void {
  if (parent === undefined) return;
  const index = entriesOf(parent.node).findIndex(([, value]) => value === node);
  if (index >= 0) (itemsOf(parent.node) ?? pairsOf(parent.node))?.splice(index, 1);
}

// What commands and traffic have changed in a node's tables. The tables themselves are derived from the node's Pods and kube-proxy, and only the difference is stored.
import type { Chain, Connection, Fabric, Hits, NetNamespace, TableName } from "./fabric.ts";
import { withUniqueIndexes } from "./indexes.ts";

export interface FabricChanges {
  /** Namespaces that were created, in full. */
  readonly made: Fabric["spaces"];
  /** Namespaces that were deleted. */
  readonly gone: readonly string[];
  readonly tables: readonly TableChange[];
}

type Rows = Readonly<Record<string, unknown>>;

interface TableChange {
  readonly space: string;
  readonly table: TableName;
  /** Rows that were not there before. */
  readonly added: Rows;
  /** Rows that were replaced or, without `row`, deleted. Such a change ends when the original row is gone. */
  readonly edited: readonly { readonly key: string; readonly base: unknown; readonly row?: unknown }[];
}

const TABLES: readonly TableName[] = [
  "devices",
  "routes",
  "routingRules",
  "neighbours",
  "forwarding",
  "dhcp",
  "chains",
  "connections",
  "recent",
  "counters",
  "hits",
  "settings",
  "listeners",
  "servers",
];

export function changesBetween(before: Fabric, after: Fabric): FabricChanges {
  const made = Object.entries(after.spaces).filter(([id]) => before.spaces[id] === undefined);
  const tables: TableChange[] = [];
  const gone: string[] = [];
  for (const [space, old] of Object.entries(before.spaces)) {
    const current = after.spaces[space];
    if (current === undefined) gone.push(space);
    else if (current !== old)
      for (const table of TABLES) tables.push(...tableChange({ space, table }, old[table], current[table]));
  }
  return { made: Object.fromEntries(made), gone, tables };
}

export function isUnchanged({ made, gone, tables }: FabricChanges): boolean {
  return tables.length + gone.length + Object.keys(made).length === 0;
}

function isEmpty(rows: Rows): boolean {
  for (const _ in rows) return false;
  return true;
}

function tableChange(location: Pick<TableChange, "space" | "table">, old: Rows, current: Rows): readonly TableChange[] {
  if (old === current) return [];
  if (isEmpty(old)) return isEmpty(current) ? [] : [{ ...location, added: current, edited: [] }];
  const added: Record<string, unknown> = {};
  const edited: TableChange["edited"][number][] = [];
  for (const key in current) if (old[key] === undefined) added[key] = current[key];
  for (const key in old) {
    const base = old[key];
    const row = current[key];
    if (row === undefined) edited.push({ key, base });
    else if (row !== base && JSON.stringify(row) !== JSON.stringify(base)) edited.push({ key, base, row });
  }
  return isEmpty(added) && edited.length === 0 ? [] : [{ ...location, added, edited }];
}

export function withChanges(fabric: Fabric, { made, gone, tables }: FabricChanges): Fabric {
  const spaces: Record<string, NetNamespace> = { ...fabric.spaces };
  for (const id of gone) delete spaces[id];
  for (const change of tables) {
    const space = spaces[change.space];
    if (space === undefined) continue;
    const changed = { ...space, [change.table]: applyTableChange(space[change.table], change) };
    spaces[change.space] = change.table === "connections" ? withoutStaleFlows(changed) : changed;
  }
  return { spaces: { ...spaces, ...made } };
}

/** Drops the UDP flows whose endpoint was not serving at one of kube-proxy's cleanups since their last packet. */
function withoutStaleFlows(space: NetNamespace): NetNamespace {
  const { udpCleanups, connections } = space;
  if (udpCleanups === undefined) return space;
  const isStale = ({ original, reply, seenAt }: Connection): boolean => {
    const { protocol, destination, destinationPort } = original;
    if (protocol !== "udp") return false;
    const cleanup = udpCleanups[`${destination}:${destinationPort}`] ?? udpCleanups[`*:${destinationPort}`];
    if (cleanup === undefined) return false;
    return seenAt < (cleanup.servingSince[`${reply.source}:${reply.sourcePort}`] ?? cleanup.at);
  };
  if (!Object.values(connections).some(isStale)) return space;
  const kept = Object.entries(connections).filter(([, connection]) => !isStale(connection));
  return { ...space, connections: Object.fromEntries(kept) };
}

function applyTableChange(before: Rows, { table, added, edited }: TableChange): Rows {
  if (isEmpty(before)) return added;
  if (table === "hits") return addCounters(before as NetNamespace["hits"], { added, edited });
  const rows: Record<string, unknown> = { ...before, ...added };
  for (const { key, base, row } of edited) {
    const current = before[key];
    if (current === undefined) continue;
    if (row === undefined) delete rows[key];
    else rows[key] = table === "chains" ? mergeChain(base as Chain, row as Chain, current as Chain) : row;
  }
  if (table === "devices")
    return withUniqueIndexes(rows as NetNamespace["devices"], (name) => rows[name] !== before[name]);
  // A built-in chain may have been edited before any component wrote to it.
  if (table === "chains")
    for (const key in added)
      if (before[key] !== undefined) rows[key] = mergeChain({ rules: [] }, added[key] as Chain, before[key] as Chain);
  return rows;
}

/** Counters add up, because several nodes may report packets at the same time. */
function addCounters(before: NetNamespace["hits"], { added, edited }: Pick<TableChange, "added" | "edited">): Rows {
  const rows = { ...before };
  const none: Hits = { packets: 0, bytes: 0 };
  for (const { key, base, row } of [
    ...Object.entries(added).map(([key, row]) => ({ key, row, base: none })),
    ...edited,
  ]) {
    const current = before[key] ?? none;
    const old = base as Hits;
    const fresh = (row ?? base) as Hits;
    rows[key] = {
      packets: current.packets + fresh.packets - old.packets,
      bytes: current.bytes + fresh.bytes - old.bytes,
    };
  }
  return rows;
}

/** A chain that was edited by hand and has since been changed by the component that writes it. That component replaces its own chains, and prepends its rules to built-in ones. */
function mergeChain(base: Chain, edited: Chain, current: Chain): Chain {
  if (base.rules.length === current.rules.length && base.rules.every((rule, index) => rule === current.rules[index]))
    return edited;
  if (current.policy === undefined) return current;
  const fresh = current.rules.filter((rule) => !base.rules.includes(rule));
  const retained = edited.rules.filter((rule) => current.rules.includes(rule) || !base.rules.includes(rule));
  return { ...edited, rules: [...fresh, ...retained] };
}

// After kubernetes v1.36 pkg/proxy/runner (bounded frequency), pkg/proxy/iptables/proxier.go.
import type { KubernetesObject } from "../../api/object.ts";
import { type KubeProxyConfiguration, readProxyConfiguration } from "../../api/proxy-configuration.ts";
import { type Informed, type Informer, isFor, openInformer, receive } from "../../api-client/informer.ts";
import type { Caller } from "../../api-client/requests.ts";
import type { Address, Birth, Effect, Millis, Moment, Outcome, Process } from "../../foundations/kernel/process.ts";
import { forEach, get, remove, set, size, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import type {
  FromProxy,
  LeftRules,
  ProxyConfigured,
  ProxyTables,
  RulesQuery,
  RulesReply,
  ToProxy,
} from "../stack/resolve.ts";
import { formatProxyRules, buildProxyTables } from "./kernel-tables.ts";
import { proxyNodeOf } from "./configuration.ts";
import { type ProxiedObjects, routesIn, type ServiceTable, tableOf } from "./service-table.ts";
import type { ProxyNode } from "./settings.ts";
import { cleanupsAfter } from "./udp-cleanup.ts";

/** Source: kube-proxy v1.36 default iptables.minSyncPeriod 1 s: two syncs are never closer. */
export const SYNC_PERIOD_MILLIS_MIN: Millis = 1000;

/** How long one sync takes. Source: recording test/parity/data/kube-proxy-propagation, rules follow the slice within 0.1 s after a quiet second. */
export const SYNC_DURATION_MILLIS: Millis = 50;

/**
 * Source: kube-proxy v1.36 default iptables.syncPeriod. Rules that were changed by hand are restored this much later, or
 * at the next sync. A real kube-proxy can take up to an hour in a quiet cluster.
 */
const RESYNC_MILLIS: Millis = 30_000;

export interface ProxySettings {
  readonly server: Address;
  /** Its name, its zone as it joined, its addresses. */
  readonly node: Pick<ProxyNode, "name" | "zone" | "addresses">;
  readonly configuration: KubeProxyConfiguration;
  /** Who knows what the node's kernel does when this process is gone. */
  readonly runtime?: Address;
}

export interface ProxyState {
  readonly services: Informer<KubernetesObject>;
  readonly slices: Informer<KubernetesObject>;
  readonly node: ProxyNode;
  readonly runtime: Address | undefined;
  readonly synced: LastSync;
  /** What those rules do with connections from this node. */
  readonly table: ServiceTable;
  readonly followers: SortedMap<string, Follower>;
  /** The kernel's rules may differ from `synced`. A periodic sync changes nothing otherwise, so it is simulated only then. */
  readonly isStale?: true;
  readonly lastSyncAt: Millis | undefined;
  readonly isPending: boolean;
}

/** The objects that the rules in force were written from, and the cleanups that followed. */
type LastSync = ProxiedObjects & Pick<ProxyTables, "udpCleanups">;

interface Follower {
  readonly client: Address;
  readonly id: number;
  readonly address: string;
}

type Message = ToProxy | RulesQuery | ProxyConfigured | { readonly kind: "wake"; readonly key: string };

export const kubeProxy: Process<ProxyState, Message> = { name: "kube-proxy", start, restart, step, closing };

function start(birth: Birth): Outcome<ProxyState> {
  const { server, node, configuration, runtime } = birth.settings as ProxySettings;
  const caller: Caller = {
    identity: { user: "system:kube-proxy", groups: ["system:node-proxier"] },
    userAgent: `kube-proxy/v1.36.2 (${node.name})`,
  };
  const services = openInformer<KubernetesObject>({
    resource: { group: "", version: "v1", plural: "services" },
    server,
    caller,
    id: 1,
  });
  const slices = openInformer<KubernetesObject>({
    resource: { group: "discovery.k8s.io", version: "v1", plural: "endpointslices" },
    server,
    caller,
    id: 2,
  });
  const state: ProxyState = {
    services: services.informer,
    slices: slices.informer,
    node: proxyNodeOf(configuration, node),
    runtime,
    synced: { services: null, slices: null },
    table: null,
    followers: null,
    lastSyncAt: undefined,
    isPending: false,
  };
  return { state, effects: [...services.effects, ...slices.effects] };
}

/** The rules are the kernel's: they hold until the new process has written its own. */
function restart(former: ProxyState, birth: Birth): Outcome<ProxyState> {
  const { state, effects } = start(birth);
  const { node, synced, table, followers } = former;
  return { state: { ...state, node, synced, table, followers, isStale: true }, effects };
}

/** Who ends takes nothing along: the kernel goes on with the rules that it has. */
function closing({ runtime, synced, node }: ProxyState): readonly Effect[] {
  if (runtime === undefined) return [];
  const routes = routesIn(synced, node);
  const texts = { nft: formatProxyRules(routes, node, "nft"), ipvsadm: formatProxyRules(routes, node, "ipvsadm") };
  const message: LeftRules = { kind: "rules-left", tables: tablesFor(synced, node), texts };
  return [{ kind: "send", to: runtime, message }];
}

function step(state: ProxyState, message: Message, moment: Moment): Outcome<ProxyState> {
  switch (message.kind) {
    case "follow":
      return follow(state, message, moment);
    case "unfollow": {
      const followers = remove(state.followers, `${moment.from} ${message.id}`);
      return { state: { ...state, followers }, effects: [] };
    }
    case "rules-query":
      return { state, effects: [{ kind: "send", to: moment.from, message: rulesReply(state, message) }] };
    case "rules-edited":
      if (state.isStale === true) return { state, effects: [] };
      return {
        state: { ...state, isStale: true },
        effects: [{ kind: "wake", key: "resync", at: moment.now + RESYNC_MILLIS }],
      };
    case "proxy-configured":
      return configure(state, message.text, moment.now);
    case "wake":
      if (message.key === "sync") return sync(state, moment);
      if (message.key === "resync") return state.isStale === true ? plan(state, moment.now) : { state, effects: [] };
  }
  return inform(state, message, moment);
}

function follow(
  state: ProxyState,
  message: Extract<ToProxy, { readonly kind: "follow" }>,
  moment: Moment,
): Outcome<ProxyState> {
  const follower = { client: moment.from, id: message.id, address: message.address };
  const followers = set(state.followers, `${moment.from} ${message.id}`, follower);
  return { state: { ...state, followers }, effects: [tell(follower, state.table)] };
}

function tell({ id, address, client }: Follower, table: ServiceTable): Effect {
  const message: FromProxy = { kind: "backends", id, backends: get(table, address)?.endpoints };
  return { kind: "send", to: client, message };
}

export function rulesReply({ node, synced, table }: ProxyState, { id, format, address }: RulesQuery): RulesReply {
  if (address !== undefined) return { kind: "rules-reply", id, backends: get(table, address)?.endpoints };
  return format === undefined
    ? { kind: "rules-reply", id, tables: tablesFor(synced, node) }
    : { kind: "rules-reply", id, text: formatProxyRules(routesIn(synced, node), node, format) };
}

const writtenFrom = new WeakMap<ProxiedObjects, { readonly node: ProxyNode; readonly tables: ProxyTables }>();

/** The tables are built when the first packet needs them, and then kept until the next sync. */
function tablesFor(synced: LastSync, node: ProxyNode): ProxyTables {
  const known = writtenFrom.get(synced);
  if (known?.node === node) return known.tables;
  const tables = { ...buildProxyTables(routesIn(synced, node), node), udpCleanups: synced.udpCleanups };
  writtenFrom.set(synced, { node, tables });
  return tables;
}

/** The file that the process was started with. Rules of nftables and those of the other modes exclude each other: the new process begins by taking the old ones away. */
function configure(state: ProxyState, text: string, now: Millis): Outcome<ProxyState> {
  const read = readProxyConfiguration(text);
  if ("problem" in read) return { state, effects: [] };
  const node = proxyNodeOf(read.configuration, state.node);
  if (JSON.stringify(node) === JSON.stringify(state.node)) return { state, effects: [] };
  const isOtherKind = (node.mode === "nftables") !== (state.node.mode === "nftables");
  const cleaned = isOtherKind
    ? withTable({ ...state, synced: { services: null, slices: null } }, null)
    : { state, effects: [] };
  const planned = plan({ ...cleaned.state, node }, now);
  return { state: planned.state, effects: [...cleaned.effects, ...planned.effects] };
}

/** Who follows an address hears when something else is behind it. */
function withTable(state: ProxyState, table: ServiceTable): Outcome<ProxyState> {
  const effects: Effect[] = [];
  forEach(state.followers, (follower) => {
    if (get(table, follower.address) !== get(state.table, follower.address)) effects.push(tell(follower, table));
  });
  return { state: { ...state, table }, effects };
}

function inform(state: ProxyState, message: Message, moment: Moment): Outcome<ProxyState> {
  const which = isFor(state.services, message) ? "services" : "slices";
  if (which === "slices" && !isFor(state.slices, message)) return { state, effects: [] };
  const informed: Informed<KubernetesObject> = receive(state[which], message, moment.now);
  const next = { ...state, [which]: informed.informer };
  if (informed.changes.length === 0) return { state: next, effects: informed.effects };
  const planned = plan(next, moment.now);
  return { state: planned.state, effects: [...informed.effects, ...planned.effects] };
}

/** A sync comes as soon as it may: at once after a quiet second, else when the second is over. */
function plan(state: ProxyState, now: Millis): Outcome<ProxyState> {
  if (state.isPending) return { state, effects: [] };
  const earliest = state.lastSyncAt === undefined ? now : state.lastSyncAt + SYNC_PERIOD_MILLIS_MIN;
  const at = (earliest > now ? earliest : now) + SYNC_DURATION_MILLIS;
  return { state: { ...state, isPending: true }, effects: [{ kind: "wake", key: "sync", at }] };
}

function sync(state: ProxyState, moment: Moment): Outcome<ProxyState> {
  const objects = { services: state.services.items, slices: state.slices.items };
  const routes = routesIn(objects, state.node);
  const udpCleanups = cleanupsAfter(routes, { before: state.synced.udpCleanups, now: moment.now });
  const synced = { ...objects, udpCleanups };
  const table = tableOf(routes, state.table);
  const note: Effect = { kind: "note", note: { reason: "ProxyRulesSynced", facts: { services: size(table) } } };
  const { isStale, ...rest } = state;
  const written = withTable(rest, table);
  const effects = [note, ...written.effects];
  if (isStale === true && state.runtime !== undefined)
    effects.push({ kind: "send", to: state.runtime, message: { kind: "network-resynced" } });
  return { state: { ...written.state, synced, lastSyncAt: moment.now, isPending: false }, effects };
}

// `ip route`: the tables, their changes, and which route a packet would take. After iproute2 ip/iproute.c. The table `local` is not simulated.
import { parseIpv4 } from "../../../network/stack/address.ts";
import {
  hasCarrier,
  type NextHop,
  type NetNamespace,
  type RouteEntry,
  withRows,
} from "../../../network/stack/fabric.ts";
import { addRoute, removeRoute } from "../../../network/stack/netlink.ts";
import {
  gatewayOf,
  isLocal,
  isWithin,
  lookUpRoute,
  nextHopText,
  routingError,
  prefixOf,
  routeKey,
  routeText,
  sourceFor,
} from "../../../network/stack/routing.ts";
import { fail, joinLines, notSimulated, type ToolResult, stdoutResult } from "../../../foundations/posix/tool.ts";
import {
  type IpCall,
  parseKeywords,
  parsePrefix,
  commitChange,
  tablesOf,
  unsimulated,
  type IpVerbs,
} from "./ip-command.ts";
import { type RouteSpec, ROUTE_KEYWORDS, parseRoute, SELECTORS } from "./ip-route-args.ts";

export const ROUTE: IpVerbs = {
  grammar:
    "add* change*|chg replace* prepend* append* test* delete* show*|list*|lst* get* flush* save* showdump* restore*",
  run: { add: change, change, replace: change, append: change, delete: change, show, get, flush },
};

function scopeOf({ via, device = "", isOfHost }: Partial<RouteEntry>): string {
  if (isOfHost === true) return "host";
  return via !== undefined || device === "" ? "global" : "link";
}

function change(call: IpCall): ToolResult {
  const spec = parseRoute(call, ROUTE_KEYWORDS);
  if ("code" in spec) return spec;
  const { to, scope, ...route } = spec;
  if (to === undefined) return unsimulated(call, "a route without a destination");
  if (scope !== undefined && scope !== scopeOf(route)) return unsimulated(call, `scope ${scope} for this route`);
  const { fabric, space } = tablesOf(call);
  if (call.command.endsWith("delete")) return commitChange(call, removeRoute(fabric, space, { to, ...route }));
  const mode = (["replace", "change", "append"] as const).find((verb) => call.command.endsWith(verb));
  return commitChange(call, addRoute(fabric, space, { to, ...route, ...(mode === undefined ? {} : { mode }) }));
}

function covers(outer: string, inner: string): boolean {
  const [ip, length] = inner.split("/");
  return isWithin(outer, ip) && Number(outer.split("/")[1]) <= Number(length);
}

/** In the order of the kernel's listing. */
export function matchingRoutes(
  { routes }: NetNamespace,
  { root = "0.0.0.0/0", match, scope, table, ...wanted }: RouteSpec,
): readonly RouteEntry[] {
  const first = (route: RouteEntry): number => parseIpv4(route.to.split("/")[0]) ?? 0;
  return Object.values(routes)
    .filter(
      (route) =>
        route.table === table &&
        covers(root, route.to) &&
        (match === undefined || covers(route.to, match)) &&
        (scope ?? scopeOf(route)) === scopeOf(route),
    )
    .filter((route) => Object.entries(wanted).every(([key, value]) => (route[key as keyof RouteEntry] ?? 0) === value))
    .toSorted((a, b) => first(a) - first(b) || prefixOf(b) - prefixOf(a) || (a.metric ?? 0) - (b.metric ?? 0));
}

function parseSelector(call: IpCall): RouteSpec | ToolResult {
  // As a selector, `all` means every route and not the default one.
  const words = call.words
    .filter((word, at) => word !== "to" || call.words[at + 1] !== "all")
    .filter((word, at, all) => word !== "all" || /^(?:table|scope|proto)/.test(all[at - 1] ?? ""));
  const selector = parseRoute({ ...call, words }, SELECTORS);
  const device = "code" in selector ? undefined : selector.device;
  return device !== undefined && tablesOf(call).netns.devices[device] === undefined
    ? fail(`Cannot find device "${device}"`)
    : selector;
}

function flush(call: IpCall): ToolResult {
  const { fabric, space, netns } = tablesOf(call);
  // No route cache is simulated, so it is always empty.
  if (call.words.join(" ") === "cache") return commitChange(call, fabric);
  const selector = call.words.length === 0 ? fail('"ip route flush" requires arguments.', 255) : parseSelector(call);
  if ("code" in selector) return selector;
  const rows = Object.fromEntries(matchingRoutes(netns, selector).map((route) => [routeKey(route), undefined]));
  return commitChange(call, withRows(fabric, space, { table: "routes", rows }));
}

function show(call: IpCall): ToolResult {
  const { netns } = tablesOf(call);
  if (call.words.join(" ") !== "table all") {
    const selector = parseSelector(call);
    return "code" in selector ? selector : stdoutResult(formatRoutes(call, selector).replaceAll(/ table \d+/g, ""));
  }
  const numbered = [...new Set(Object.values(netns.routes).flatMap(({ table }) => table ?? []))].toSorted(
    (a, b) => Number(a) - Number(b),
  );
  const stdout = [...numbered.map((table) => ({ table })), {}].map((selector) => formatRoutes(call, selector)).join("");
  return { ...notSimulated("ip", "the table local", { instead: "it is missing from this list", code: 0 }), stdout };
}

function formatRoutes(call: IpCall, selector: RouteSpec): string {
  const { fabric, space, netns } = tablesOf(call);
  const hopText = (hop: NextHop): string =>
    `${call.flags.has("-oneline") ? "\\" : "\n"}\t${nextHopText(hop)} ${netns.devices[hop.device]?.isUp === true ? "" : "dead "}${hasCarrier(fabric, space, hop.device) ? "" : "linkdown "}`;
  const linkState = ({ device, nextHops }: RouteEntry): string => {
    const isShown = call.dialect === "iproute2" && nextHops === undefined && netns.devices[device]?.isUp === true;
    return isShown && !hasCarrier(fabric, space, device) ? "linkdown " : "";
  };
  return joinLines(
    matchingRoutes(netns, selector).map(
      (route) => formatRoute(route, call, selector) + linkState(route) + (route.nextHops ?? []).map(hopText).join(""),
    ),
  );
}

/** Omits the fields that the selector names. */
function formatRoute(route: RouteEntry, { dialect }: IpCall, selector: RouteSpec): string {
  const part = (key: keyof RouteSpec, text: string, isShown = true): string =>
    isShown && selector[key] === undefined ? text : "";
  return [
    routeText(route)
      .replace(/ nexthop .*/, "")
      .replace(/ via \S+/, part("via", "$&"))
      .replace(/ dev \S+/, part("device", "$&")),
    part("by", ` proto ${route.by}`, dialect === "iproute2" && route.by !== "boot"),
    part("scope", ` scope ${scopeOf(route)}`, scopeOf(route) !== "global"),
    part("source", `${dialect === "busybox" ? " " : ""} src ${route.source}`, route.source !== undefined),
    part("metric", ` metric ${route.metric}`, (route.metric ?? 0) > 0),
    route.isOnLink === true ? " onlink " : " ",
  ].join("");
}

function get(call: IpCall): ToolResult {
  const args = parseKeywords(
    call,
    "to= ! tos|dsfield*= from*= iif= mark= oif|dev= notify* connected* vrf= uid*= fibmatch* as= sport*= dport*= ipproto*= help*",
    "to",
  );
  const target = "code" in args ? args : parsePrefix(call, args.value("to") ?? "");
  if ("code" in target) return target;
  const { ip } = target;
  const { netns } = tablesOf(call);
  const route = lookUpRoute(netns, ip);
  const isLocalAddress = isLocal(netns, ip);
  if (!isLocalAddress && (route === undefined || route.type !== undefined))
    return fail(`RTNETLINK answers: ${routingError(netns, ip) ?? ""}`, 2);
  const text =
    isLocalAddress || route === undefined
      ? `local ${ip} dev lo`
      : routeText({ ...route, to: `${ip}/32`, via: gatewayOf(netns, route) });
  const source = sourceFor(netns, ip);
  const cache = `${call.flags.has("-oneline") ? "\\" : "\n"}    cache${isLocalAddress ? " <local>" : ""}`;
  return stdoutResult(
    call.dialect === "busybox" ? `${text}  src ${source} \n` : `${text} src ${source} uid 0 ${cache} \n`,
  );
}

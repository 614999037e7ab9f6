// Runs the plugins of a network configuration list in order, passing each the previous result.
// Follows containernetworking/cni SPEC.md 1.0.0, section 3, and libcni (api.go). Not modelled: CHECK, GC and STATUS.
import { changeDevice } from "../stack/netlink.ts";
import { awsCni } from "./aws.ts";
import { bridge } from "./bridge.ts";
import {
  type CniCall,
  applyChanges,
  type Config,
  type CniHost,
  isRefused,
  missingNamespaceError,
  type CniOutcome,
  type Plugin,
} from "./call.ts";
import { bandwidth } from "./bandwidth.ts";
import { hostLocal } from "./host-local.ts";
import { pluginNotFoundError } from "./ipam.ts";
import { pointToPoint } from "./point-to-point.ts";
import { portmap } from "./portmap.ts";
import { subinterfacePlugin } from "./subinterface.ts";

export interface ConfigList {
  readonly cniVersion?: string;
  readonly name?: string;
  readonly plugins: readonly Config[];
}

const loopback: Plugin = (host, call) => {
  const { space, verb } = call;
  if (space === undefined) return verb === "DEL" ? { host, result: {} } : missingNamespaceError(host, call);
  const updated = applyChanges(host, (fabric) =>
    changeDevice(fabric, { space, device: "lo" }, { isUp: verb === "ADD" }),
  );
  if ("refusal" in updated) return updated;
  if (verb === "DEL") return { host: updated, result: {} };
  const lo = { name: "lo", mac: "00:00:00:00:00:00", sandbox: call.netns };
  return {
    host: updated,
    result: { interfaces: [lo], ips: ["127.0.0.1/8", "::1/128"].map((address) => ({ interface: 0, address })) },
  };
};

const PLUGINS: Readonly<Record<string, Plugin>> = {
  "aws-cni": awsCni,
  bandwidth,
  bridge,
  "host-local": hostLocal,
  ipvlan: subinterfacePlugin("ipvlan"),
  loopback,
  macvlan: subinterfacePlugin("macvlan"),
  portmap,
  ptp: pointToPoint,
  vlan: subinterfacePlugin("vlan"),
};

/** Source: containernetworking/plugins since 1.6. */
export const VERSIONS: readonly string[] = ["0.1.0", "0.2.0", "0.3.0", "0.3.1", "0.4.0", "1.0.0", "1.1.0"];

/** The Go types of the settings that are not strings. */
const TYPES: Readonly<Record<string, "bool" | "int">> = {
  isGateway: "bool",
  isDefaultGateway: "bool",
  ipMasq: "bool",
  mtu: "int",
  vlanId: "int",
  hairpinMode: "bool",
  promiscMode: "bool",
};

/** Returns Go's error if such a setting is given as a string. Source: encoding/json, UnmarshalTypeError. */
function typeProblem(config: Config): string | undefined {
  const name = Object.keys(TYPES).find((key) => typeof (config as Readonly<Record<string, unknown>>)[key] === "string");
  return name && `json: cannot unmarshal string into Go struct field NetConf.${name} of type ${TYPES[name] ?? ""}`;
}

type Shape = "string" | readonly [Shape] | { readonly [field: string]: Shape };

const RANGE = { subnet: "string", rangeStart: "string", rangeEnd: "string", gateway: "string" } as const;

/** The strings that the plugins read, and what contains them. */
const SHAPE: Shape = {
  name: "string",
  bridge: "string",
  master: "string",
  mode: "string",
  ipam: { type: "string", ...RANGE, ranges: [[RANGE]], routes: [{ dst: "string", gw: "string" }] },
};

/** The paths of the values that have another type. host-local has its own error for a list that is none. */
function misfitsIn(value: unknown, shape: Shape, path: string): readonly string[] {
  if (value === undefined) return [];
  if (shape === "string") return typeof value === "string" ? [] : [path];
  if (Array.isArray(shape))
    return Array.isArray(value)
      ? value.flatMap((item, at) => misfitsIn(item, shape[0] as Shape, `${path}[${at}]`))
      : [];
  if (typeof value !== "object" || value === null || Array.isArray(value)) return [path];
  const fields = value as Readonly<Record<string, unknown>>;
  return Object.entries(shape).flatMap(([field, inner]) => misfitsIn(fields[field], inner, `${path}.${field}`));
}

/** Standard plugins that exist in the plugin directory but are not simulated. */
const UNSIMULATED_PLUGINS = ["dhcp", "dummy", "firewall", "host-device", "sbr", "static", "tap", "tuning", "vrf"];

/** Runs one plugin and records the call. */
export function callPlugin(host: CniHost, call: CniCall, caller: string): CniOutcome {
  const { type = "", prevResult } = call.config;
  const plugin = PLUGINS[type];
  const problem = typeProblem(call.config);
  const { cniVersion = "0.1.0" } = call.config;
  if (!VERSIONS.includes(cniVersion)) {
    const known = VERSIONS.map((version) => `"${version}"`).join(" ");
    return { host, refusal: `incompatible CNI versions; config is "${cniVersion}", plugin supports [${known}]` };
  }
  if (plugin !== undefined && problem !== undefined) return { host, refusal: `failed to load netconf: ${problem}` };
  if (plugin === undefined)
    return {
      host,
      refusal: UNSIMULATED_PLUGINS.includes(type) ? `not simulated: the plugin ${type}` : pluginNotFoundError(type),
    };
  const [misfit] = misfitsIn(call.config, SHAPE, "");
  if (misfit !== undefined) return { host, refusal: `not simulated: a value of the wrong type at ${misfit}` };
  const record = { plugin: type, verb: call.verb, caller, hasPrevious: prevResult !== undefined };
  return plugin({ ...host, calls: [...host.calls, record] }, call);
}

export type ListCall = Omit<CniCall, "verb" | "config"> & { readonly capabilities: Readonly<Record<string, unknown>> };

/** Adds a container to the network: each plugin of the list in its order. */
export function addNetwork(start: CniHost, { plugins, ...list }: ConfigList, call: ListCall): CniOutcome {
  let outcome: CniOutcome = { host: start, result: {} };
  for (const [index, plugin] of plugins.entries()) {
    const previous = index === 0 || isRefused(outcome) ? {} : { prevResult: outcome.result };
    outcome = callPlugin(outcome.host, callOf("ADD", { ...plugin, ...list, ...previous }, call), "containerd");
    if (isRefused(outcome))
      return { ...outcome, refusal: `plugin type="${plugin.type ?? ""}" failed (add): ${outcome.refusal}` };
  }
  return outcome;
}

/** Removes a container from the network, calling the plugins in reverse order. */
export function removeNetwork(start: CniHost, { plugins, ...list }: ConfigList, call: ListCall): CniHost {
  return plugins
    .toReversed()
    .reduce((host, plugin) => callPlugin(host, callOf("DEL", { ...plugin, ...list }, call), "containerd").host, start);
}

/** A plugin's `runtimeConfig` gets only the capabilities that its configuration declares. */
function callOf(verb: CniCall["verb"], config: Config, { capabilities, ...call }: ListCall): CniCall {
  const declared = Object.entries(capabilities).filter(([name]) => config.capabilities?.[name] === true);
  const runtimeConfig = declared.length === 0 ? {} : { runtimeConfig: Object.fromEntries(declared) };
  return { ...call, verb, config: { ...config, ...runtimeConfig } };
}

/** Brings up `lo` in a namespace that containerd has just created. */
export function withLoopback(host: CniHost, call: ListCall): CniHost {
  return callPlugin(host, { ...call, verb: "ADD", config: { type: "loopback", name: "cni-loopback" } }, "containerd")
    .host;
}

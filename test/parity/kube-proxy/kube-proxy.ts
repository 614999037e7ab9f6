/**
 * Compares our proxy rules with data/kube-proxy. Each case ("shape") has Services, EndpointSlices and the rules that a
 * real kube-proxy wrote for them on worker-2. Its parent directory has the proxy's configuration. The recordings of
 * packets (proof-*), timing (propagation) and cleanup are not compared.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { parseYaml } from "../../../engine/api/yaml/yaml.ts";
import type { KubeProxyConfiguration } from "../../../engine/api/proxy-configuration.ts";
import { proxyNodeOf } from "../../../engine/network/kube-proxy/configuration.ts";
import { formatIptablesSave } from "../../../engine/network/kube-proxy/iptables/save.ts";
import { tablesOf } from "../../../engine/network/kube-proxy/iptables/tables.ts";
import { rulesetText } from "../../../engine/network/kube-proxy/nftables/ruleset.ts";
import { rulesetsOf } from "../../../engine/network/kube-proxy/nftables/tables.ts";
import { type ServiceRoute, routesOf } from "../../../engine/network/kube-proxy/rule-set.ts";
import type { ProxyNode } from "../../../engine/network/kube-proxy/settings.ts";
import type { Cases, ParityCase } from "../parity-case.ts";

/** The node of the recorded kube-proxy. Source: test/parity/data/README.md. */
const WORKER = { name: "worker-2", zone: "zone-b", addresses: ["172.18.0.3"] } as const;

/** The only Service outside the shapes' namespace, as it stood while they were recorded. */
const API_SERVICE = `
- apiVersion: v1
  kind: Service
  metadata: { name: kubernetes, namespace: default }
  spec: { type: ClusterIP, clusterIP: 10.96.0.1, ports: [{ name: https, port: 443, protocol: TCP }] }
- apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  addressType: IPv4
  metadata: { name: kubernetes, namespace: default, labels: { kubernetes.io/service-name: kubernetes } }
  ports: [{ name: https, port: 7443, protocol: TCP }]
  endpoints: [{ addresses: [172.18.0.2], conditions: { ready: true } }]
`;

/** A proxy mode: its recording's file name, our printer, and the normalization for both outputs. */
interface Mode {
  readonly file: string;
  readonly print: (routes: readonly ServiceRoute[], node: ProxyNode) => string;
  readonly comparable: (text: string) => readonly string[];
}

const MODES: readonly Mode[] = [
  {
    file: "iptables-save.txt",
    print: (routes, node) => formatIptablesSave(tablesOf(routes, node)),
    comparable: iptablesLines,
  },
  {
    file: "ruleset.nft",
    print: (routes, node) => rulesetsOf(routes, node).map(rulesetText).join(""),
    comparable: nftablesLines,
  },
];

export const cases: Cases = (directory) =>
  readdirSync(directory)
    .toSorted()
    .filter((folder) => existsSync(join(directory, folder, "kube-proxy-config.yaml")))
    .flatMap((folder) => shapesBelow(join(directory, folder), folder));

function shapesBelow(directory: string, name: string): readonly ParityCase[] {
  const configuration = yamlIn(join(directory, "kube-proxy-config.yaml")) as KubeProxyConfiguration;
  const paths = readdirSync(directory, { recursive: true, encoding: "utf8" }).toSorted();
  return MODES.flatMap((mode) =>
    paths
      .filter((path) => path.endsWith(`/${mode.file}`))
      .map((path) => path.slice(0, -mode.file.length - 1))
      .map((shape) => ({
        name: `${name}/${shape}`,
        compare: () => compareShape(join(directory, shape), configuration, mode),
      })),
  );
}

function yamlIn(path: string): unknown {
  return valueOf(readFileSync(path, "utf8"));
}

function valueOf(text: string): unknown {
  const parsed = parseYaml(text);
  if (parsed.kind === "error") throw new Error(parsed.error.message);
  return parsed.documents[0]?.value;
}

function compareShape(directory: string, configuration: KubeProxyConfiguration, mode: Mode): string | undefined {
  const { items } = yamlIn(join(directory, "input.yaml")) as { readonly items: readonly KubernetesObject[] };
  const objects = [...items, ...(valueOf(API_SERVICE) as readonly KubernetesObject[])];
  const node = proxyNodeOf(configuration, WORKER);
  const ofKind = (kind: string): readonly KubernetesObject[] => objects.filter((object) => object.kind === kind);
  const routes = routesOf({ services: ofKind("Service"), slices: ofKind("EndpointSlice") }, node);
  const recorded = readFileSync(join(directory, mode.file), "utf8");
  return firstDifference(mode.comparable(recorded), mode.comparable(mode.print(routes, node)));
}

/** These chains list Services in Go's random map order. */
const UNORDERED_CHAINS = /^-A (KUBE-SERVICES|KUBE-NODEPORTS|KUBE-EXTERNAL-SERVICES|KUBE-PROXY-FIREWALL) /;

/** A rule that an earlier kube-proxy left behind, also where the recorded one would not write it. Source: test/parity/data/kube-proxy. */
const LEFT_BEHIND = /^-A KUBE-FIREWALL /;

function iptablesLines(text: string): readonly string[] {
  const lines = text.trimEnd().split("\n");
  return [
    ...lines.filter((line) => !UNORDERED_CHAINS.test(line) && !LEFT_BEHIND.test(line)),
    ...lines.filter((line) => UNORDERED_CHAINS.test(line)).toSorted(),
    `last: ${lines.findLast((line) => line.startsWith("-A KUBE-SERVICES ")) ?? ""}`,
  ];
}

/**
 * Sorts blocks and elements, because the kernel lists them in its own order. Drops the empty chains of deleted
 * Services.
 */
function nftablesLines(text: string): readonly string[] {
  return text.split(/^(?=table )/m).flatMap((table) => {
    const [head = "", ...blocks] = table.replaceAll(/,\n\s+/g, ", ").split(/^(?=\t(?:set|map|chain) )/m);
    const sorted = blocks.map((block) => block.replace(/^}\n*$/m, "").trim()).toSorted();
    return [head.trim(), ...sorted.filter((block) => !/\/\S* \{\s*\}$/.test(block)).map(withSortedElements)];
  });
}

function withSortedElements(block: string): string {
  return block.replace(/elements = \{ (.*) \}/, (_, elements: string) => elements.split(", ").toSorted().join(", "));
}

function firstDifference(recorded: readonly string[], actual: readonly string[]): string | undefined {
  const at = recorded.findIndex((line, index) => line !== actual[index]);
  if (at < 0 && actual.length === recorded.length) return undefined;
  const differsAt = at < 0 ? recorded.length : at;
  return `expected ${recorded[differsAt] ?? "nothing more"}, got ${actual[differsAt] ?? "nothing"}`;
}

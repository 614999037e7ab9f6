// Conditions on what a node's routes and iptables rules do to every new flow of a set, between addresses that need not exist.
import { type FirstPacket, type NewFlow, nodeRules, type World } from "@workbook/engine";
import { firstOf } from "./connections.ts";
import type { Condition } from "../goals.ts";
import { sampleAddresses, type Interval, sampleValues } from "./ranges.ts";
import { type Fact, type Phrase, phrase } from "../../model/phrase.ts";

/** Addresses are written as single addresses, CIDRs or `FIRST-LAST`. */
export interface Flows {
  readonly node: string;
  /** Addresses of Pods on the node. Absent for the node's own processes. */
  readonly from?: readonly string[];
  readonly exceptFrom?: readonly string[];
  readonly to: readonly string[];
  readonly exceptTo?: readonly string[];
  /** All three if absent. */
  readonly protocols?: readonly NewFlow["protocol"][];
  /** Every port if absent. */
  readonly port?: number;
}

/** Returns what is wrong with a flow, as a phrase that also gets the fact `flow`. It may send the flow several times. */
export type FlowJudge = (flow: NewFlow, send: (flow: NewFlow) => FirstPacket) => Phrase | undefined;

/** The addresses that the Pods of `worker-N` can get, in a cluster without a control plane node. */
export function podRangeOf(node: string): string {
  const subnet = `10.244.${Number(node.replace("worker-", "")) - 1}`;
  return `${subnet}.2-${subnet}.254`;
}

export function everyFlow(
  reason: string,
  describe: (world: World) => Flows & { readonly judge: FlowJudge },
): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const { judge, ...flows } = describe(world);
    const { texts, send } = nodeRules(world, flows.node);
    return firstOf(flowsOf(flows, texts), (flow) => {
      const found = judge(flow, send);
      return found && { ...found, facts: { ...found.facts, flow: describeFlow(flow, flows.node) } };
    });
  };
  return { reason, inWorld };
}

/** Requires that the packet is not dropped and leaves with this source address, by default its original one. */
export function leavesAs(expectedSource?: string): FlowJudge {
  return (flow, send) => {
    const { isDropped, source } = send(flow);
    if (isDropped) return phrase("flow-dropped");
    return source === (expectedSource ?? flow.source) ? undefined : phrase("flow-leaves-as", { source });
  };
}

/** The packet is sent on to one of these, each written as `ADDRESS:PORT`. */
export function goesTo(...destinations: readonly string[]): FlowJudge {
  return (flow, send) => {
    const { isDropped, destination, port } = send(flow);
    if (isDropped) return phrase("flow-dropped");
    return destinations.includes(`${destination}:${port}`) ? undefined : phrase("flow-goes-to", { destination, port });
  };
}

/** Returns sample flows that cover every address and port range that the node's rules distinguish. */
function flowsOf(flows: Flows, ruleTexts: readonly string[]): readonly NewFlow[] {
  const { from, exceptFrom, to, exceptTo, protocols = ["tcp", "udp", "icmp"], port: fixedPort } = flows;
  const sources =
    from === undefined ? [{}] : sampleAddresses(from, ruleTexts, exceptFrom).map((source) => ({ source }));
  const ports =
    fixedPort === undefined
      ? sampleValues([[1, 65_535]], portsIn(ruleTexts, /dports?|ports|ctorigdstport/))
      : [fixedPort];
  const sourcePorts = sampleValues([[1024, 65_535]], portsIn(ruleTexts, /sports?|ports|ctorigsrcport/));
  const pairs = ports.flatMap((port) => sourcePorts.map((sourcePort) => ({ port, sourcePort })));
  const transports = protocols.flatMap((protocol) =>
    (protocol === "icmp" ? [{ port: 0, sourcePort: 0 }] : pairs).map((pair) => ({ protocol, ...pair })),
  );
  return sampleAddresses(to, ruleTexts, exceptTo).flatMap((destination) =>
    sources.flatMap((source) => transports.map((transport) => ({ ...source, destination, ...transport }))),
  );
}

function portsIn(ruleTexts: readonly string[], option: RegExp): readonly Interval[] {
  const lists = [...ruleTexts.join("\n").matchAll(new RegExp(`--(?:${option.source}) ([\\d:,]+)`, "g"))];
  return lists
    .flatMap(([, list = ""]) => list.split(","))
    .map((range) => {
      const [first = 0, last = first] = range.split(":").map(Number);
      return [first, last];
    });
}

function describeFlow({ source, destination, protocol, port }: NewFlow, node: string): Fact {
  const from = source === undefined ? node : phrase("pod-at", { source });
  if (protocol === "icmp") return phrase("ping-flow", { from, destination });
  return phrase("new-flow", { protocol: protocol.toUpperCase(), from, destination, port });
}

import type { World } from "@workbook/engine";
import { farPod } from "../../../checks/network/network-pods.ts";
import { firstOf, endpointName, type ConnectionTrial, trialsAfter } from "../../../checks/network/connections.ts";
import { goal } from "../../../checks/goals.ts";
import { podAt } from "../../../authoring/small-world.ts";
import { everyFlow, type FlowJudge, leavesAs, podRangeOf } from "../../../checks/network/flows.ts";
import { ANYWHERE, isAmong, NOT_PUBLIC } from "../../../checks/network/ranges.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { PARTNER } from "../internet.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const NODE_IP = "192.168.64.3";
const RESERVED_IP = "192.168.64.50";
const OTHER_SERVERS = ["198.51.100.8", "192.0.2.7"];

const withFarPod = trialsAfter(farPod("worker-1", "10.244.0"));

function expectSource(
  { fetch }: ConnectionTrial,
  [from, server]: readonly [string, string],
  expected: string,
): Fact | undefined {
  const seen = fetch(from, server);
  if (seen === expected) return undefined;
  return seen === ""
    ? phrase("no-response-from", { from: endpointName(from), server })
    : phrase("sees-as", { server, from: endpointName(from), seen });
}

const ON_NODE = { node: "worker-1" };

function paymentsIps(world: World): readonly string[] {
  return [podAt(world, "payments").status?.podIP ?? ""];
}

/** The default rules do not masquerade traffic to private networks. */
const keepsDefaultSource: FlowJudge = (flow, send) => {
  if (!isAmong(NOT_PUBLIC, flow.destination)) return leavesAs(NODE_IP)(flow, send);
  return send(flow).source === RESERVED_IP && flow.destination !== RESERVED_IP
    ? phrase("flow-leaves-as", { source: RESERVED_IP })
    : undefined;
};

export const code: LabCode = {
  checks: {
    reserved: goal(
      withFarPod("reserved/reply", ({ opens }) => opens("default/payments", PARTNER, 80)),
      withFarPod("reserved", (probe) => expectSource(probe, ["default/payments", PARTNER], RESERVED_IP)),
      everyFlow("reserved/all", (world) => ({
        ...ON_NODE,
        from: paymentsIps(world),
        to: [PARTNER],
        judge: leavesAs(RESERVED_IP),
      })),
    ),
    rest: goal(
      withFarPod("rest/clients", (probe) =>
        firstOf(["default/blog", "worker-1:far", "worker-1"], (from) => expectSource(probe, [from, PARTNER], NODE_IP)),
      ),
      withFarPod("rest/servers", (probe) =>
        firstOf(OTHER_SERVERS, (server) => expectSource(probe, ["default/payments", server], NODE_IP)),
      ),
      everyFlow("rest/servers", (world) => ({
        ...ON_NODE,
        from: paymentsIps(world),
        to: ANYWHERE,
        exceptTo: [PARTNER],
        judge: keepsDefaultSource,
      })),
      everyFlow("rest/clients", (world) => ({
        ...ON_NODE,
        from: [podRangeOf("worker-1")],
        exceptFrom: paymentsIps(world),
        to: ANYWHERE,
        judge: keepsDefaultSource,
      })),
      everyFlow("rest/clients", () => ({ ...ON_NODE, to: ANYWHERE, judge: keepsDefaultSource })),
    ),
  },
};

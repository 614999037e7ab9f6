import type { World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { CURL, casesFromIds, observe, rows } from "../../../authoring/steps.ts";
import { trialsAfter } from "../../../checks/network/connections.ts";
import { type Condition, prints, firstUnmet } from "../../../checks/goals.ts";
import { farPodOn } from "../../../checks/network/repairs.ts";
import { atTheEnd, checksFor } from "../../../checks/temporal.ts";
import { everyFlow, podRangeOf } from "../../../checks/network/flows.ts";
import type { Evaluator } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { packetsIn } from "../../../checks/network/tcp-packets.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";

const SERVICE = "10.96.0.50";
const NODES = ["worker-1", "worker-2", "worker-3"];
/** Connections that a repaired node must open, one after another. */
const TRIES = 7;

function curl(node: string): string {
  return `kubectl exec ${node.replace("worker", "client")} -- curl -s -m 1 ${SERVICE}`;
}

const RUNS: readonly Run[] = rows("causes", casesFromIds(NODES), (node) => [
  `kubectl exec ${node.replace("worker", "client")} -- ${CURL} ${SERVICE}`,
  observe("cause", ({ lines }) => {
    const packets = packetsIn(lines);
    if (packets.some(({ row }) => row?.includes("table full"))) return "full";
    if (!packets.some(({ isTranslated }) => isTranslated)) return "untracked";
    return packets.some(({ flags }) => flags === "R") ? "stranger" : "no-endpoint";
  }),
]);

export const code: LabCode = {
  checks: checksFor(NODES, nodeRepaired),
  runs: RUNS,
};

function nodeRepaired(node: string): Evaluator {
  return atTheEnd(({ world }) => {
    const lost = countFailedConnections(world, node);
    if (lost === 0) return firstUnmet(world, ...causeRemovedOn(node));
    const wasOnlyFlushed = node === "worker-1" && lost < TRIES;
    return { kind: "failed", reason: wasOnlyFlushed ? `${node}/again` : node, facts: { lost } };
  });
}

/**
 * Conditions that the fault itself is removed, so that the node also works for a client that the learner has not seen.
 */
function causeRemovedOn(node: string): readonly Condition[] {
  const setting = (name: string, wanted: RegExp): Condition =>
    prints("workaround", [`ssh ${node} sysctl ${name}`], wanted);
  return [
    setting("net.bridge.bridge-nf-call-iptables", /= 1$/),
    setting("net.netfilter.nf_conntrack_max", /= \d{3,}$/),
    trialsAfter(farPodOn(node))("workaround", ({ opens }) => opens(`${node}:far`, SERVICE, 80)),
    trialsAfter()("workaround", ({ run }) =>
      /NOTRACK|--notrack/.test(run(`ssh ${node} iptables -t raw -S`)) ? phrase("notrack") : undefined,
    ),
    everyFlow("workaround", () => ({
      node,
      from: [podRangeOf(node)],
      to: [SERVICE],
      protocols: ["tcp"],
      port: 80,
      judge: (flow, send) => {
        const { isDropped, destination } = send(flow);
        return isDropped || destination === SERVICE ? phrase("unreachable") : undefined;
      },
    })),
  ];
}

/** Counts how many of several consecutive connections fail. */
function countFailedConnections(before: World, node: string): number {
  let world = before;
  let lost = 0;
  for (let count = 0; count < TRIES; count++) {
    const result = exec(world, curl(node));
    world = result.world;
    if (result.exitCode !== 0) lost += 1;
  }
  return lost;
}

import type { TraceLine, World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { casesFromIds, observe, rows } from "../../../authoring/steps.ts";
import { podIp } from "../../../checks/network/addresses.ts";
import { firstOf, trialsAfter } from "../../../checks/network/connections.ts";
import { firstUnmet } from "../../../checks/goals.ts";
import { farPodOn, routedBetween } from "../../../checks/network/repairs.ts";
import { atTheEnd, checksFor } from "../../../checks/temporal.ts";
import { everyFlow, leavesAs, podRangeOf } from "../../../checks/network/flows.ts";
import { ANYWHERE, NOT_PUBLIC } from "../../../checks/network/ranges.ts";
import type { Evaluator } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podAt } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen } from "../../../scenario/step.ts";
import { PARTNER } from "../internet.ts";

const NODES = ["worker-1", "worker-2", "worker-3", "worker-4", "worker-5"];
/** How many connections in a row a repaired node must open: more than there were ports. */
const TRIES = 3;

function curlCommand(node: string): string {
  return `kubectl exec ${node.replace("worker", "client")} -- curl -s -m 2 ${PARTNER}`;
}

/** A server in another network, which the task does not name. */
const OTHER_SERVER = "192.0.2.44";

const RUNS: readonly Run[] = rows("causes", casesFromIds(NODES), (node) => [
  `kubectl exec ${node.replace("worker", "client")} -- curl -sS -m 2 ${PARTNER}`,
  observe("cause", (observation) => causeOn(node, observation)),
]);

export const code: LabCode = {
  checks: {
    ...checksFor(
      NODES.filter((node) => node !== "worker-4"),
      checkEgress,
    ),
    inside: atTheEnd(({ world }) => {
      if (!podsReachEachOther(world)) return { kind: "failed", reason: "inside", facts: {} };
      return firstUnmet(
        world,
        routedBetween("inside/any", "worker-1", "worker-3"),
        routedBetween("inside/any", "worker-5", "worker-2"),
        ...NODES.map((node) =>
          everyFlow("inside/any", () => ({
            node,
            from: [podRangeOf(node)],
            to: NODES.filter((other) => other !== node).map(podRangeOf),
            judge: leavesAs(),
          })),
        ),
      );
    }),
  },
  runs: RUNS,
};

function checkEgress(node: string): Evaluator {
  return atTheEnd(({ world }) => {
    const tries = node === "worker-5" ? TRIES : 1;
    const answered = countSuccessfulRequests(world, node, tries);
    const anyPod = trialsAfter(farPodOn(node))("everywhere", ({ opens }) =>
      firstOf([PARTNER, OTHER_SERVER], (server) => opens(`${node}:far`, server, 80)),
    );
    const anyFlow = everyFlow("everywhere", () => ({
      node,
      from: [podRangeOf(node)],
      to: ANYWHERE,
      exceptTo: NOT_PUBLIC,
      judge: leavesAs(`192.168.64.${NODES.indexOf(node) + 3}`),
    }));
    if (answered === tries) return firstUnmet(world, anyPod, anyFlow);
    return { kind: "failed", reason: answered > 0 ? "again" : node, facts: { answered } };
  });
}

/** Stops at the first request that fails. */
function countSuccessfulRequests(before: World, node: string, tries: number): number {
  let world = before;
  for (let count = 0; count < tries; count++) {
    const done = exec(world, curlCommand(node));
    if (done.exitCode !== 0) return count;
    world = done.world;
  }
  return tries;
}

/** Pods on different nodes still reach each other. */
function podsReachEachOther(world: World): boolean {
  return (
    exec(world, `kubectl exec client-1 -- ping -c 1 -W 1 ${podAt(world, "client-3").status?.podIP}`).exitCode === 0
  );
}

function isUnroutable(facts: TraceLine["facts"]): boolean {
  return facts?.["decision"] === "missing" && facts["step"] === "route";
}

function causeOn(node: string, { world, lines }: Seen): string {
  const drop = lines.find(({ facts }) => facts?.["decision"] === "dropped" || isUnroutable(facts))?.facts;
  if (drop?.["step"] === "route") return "no-route";
  if (String(drop?.["row"]).includes("MASQUERADE")) return "no-port";
  if (drop?.["at"] === node) return "firewall";
  return String(drop?.["packet"]).includes(`${podIp(world, node.replace("worker", "client"))}.`)
    ? "pod-address"
    : "no-public";
}

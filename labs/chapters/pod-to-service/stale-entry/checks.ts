import { type ConnectionTrial, trialsAfter } from "../../../checks/network/connections.ts";
import { goal } from "../../../checks/goals.ts";
import { podAt } from "../../../authoring/small-world.ts";
import { everyFlow, goesTo, podRangeOf } from "../../../checks/network/flows.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const VIP = "10.200.0.30";

const trial = trialsAfter();

/** Sends a datagram from a Pod, and describes the problem if it does not arrive at the expected collector. */
function arrivesAt(
  { run }: ConnectionTrial,
  expected: string,
  { from, port }: { readonly from: string; readonly port: number },
): Fact | undefined {
  const text = `sample of ${from}`;
  run(`kubectl exec ${from} -- sh -c 'echo ${text} | nc -u -p ${port} -w 1 ${VIP} 8125'`);
  const found = ["old", "new"].find((name) => run(`kubectl logs collector-${name} --tail=3`).includes(text));
  if (found === expected) return undefined;
  return found === undefined ? phrase("lost") : phrase("arrived", { found });
}

export const code: LabCode = {
  checks: {
    "new-flows": goal(
      trial(
        "new-flows",
        (network) =>
          arrivesAt(network, "new", { from: "shop", port: 4001 }) ??
          arrivesAt(network, "new", { from: "batch", port: 4002 }),
      ),
      everyFlow("new-flows", (world) => ({
        node: "worker-1",
        from: [podRangeOf("worker-1")],
        to: [VIP],
        protocols: ["udp"],
        port: 8125,
        judge: goesTo(`${podAt(world, "collector-new").status?.podIP ?? ""}:8125`),
      })),
    ),
    shop: goal(trial("shop", (network) => arrivesAt(network, "new", { from: "shop", port: 4000 }))),
    batch: goal(trial("batch", (network) => arrivesAt(network, "old", { from: "batch", port: 4000 }))),
  },
};

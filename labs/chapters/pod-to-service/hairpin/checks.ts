import type { World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { CURL, observe, rows } from "../../../authoring/steps.ts";
import { podIp } from "../../../checks/network/addresses.ts";
import { checkSourcePreserved, trialsAfter } from "../../../checks/network/connections.ts";
import { type Condition, firstUnmet } from "../../../checks/goals.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { isUntranslated, findTrafficProblem } from "../../../checks/network/node-tables.ts";
import { everyFlow, leavesAs, podRangeOf } from "../../../checks/network/flows.ts";
import type { Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podAt, printedBy } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { packetsIn } from "../../../checks/network/tcp-packets.ts";
import { phrase } from "../../../model/phrase.ts";
import type { Seen } from "../../../scenario/step.ts";

const SERVICE = "10.96.0.50";
const NO_MASQUERADE_RULE = "POSTROUTING -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT";
const CALLS_ITSELF = `kubectl exec shop -- curl -s -m 2 ${SERVICE}`;

const WORKS_AFTER_REPLACEMENT = trialsAfter(
  "kubectl delete pods -l app=shop --now",
  "kubectl apply -f shop.yaml",
  "sleep 8",
)("repaired/replaced", ({ fetch }) => (fetch("default/shop", SERVICE) === "" ? phrase("new-pod-fails") : undefined));

const CLIENT_KEEPS_SOURCE = trialsAfter()(
  "neighbour/masqueraded",
  (trial) =>
    checkSourcePreserved(trial, "default/client", "default/shop", [SERVICE, 80]) ??
    checkSourcePreserved(trial, "default/client", "default/shop"),
);

const POD_FLOWS = { node: "worker-1", from: [podRangeOf("worker-1")], protocols: ["tcp"], port: 80 } as const;

function shopIpIn(world: World): string {
  return podAt(world, "shop").status?.podIP ?? "";
}

const WORKS_AT_ANY_ADDRESS = everyFlow("repaired/replaced", (world) => ({
  ...POD_FLOWS,
  to: [SERVICE],
  judge: (flow, send) => {
    const { isDropped, source } = send({ ...flow, moved: { from: shopIpIn(world), to: flow.source ?? "" } });
    return isDropped || source === flow.source ? phrase("fails-as-endpoint") : undefined;
  },
}));

const LOCAL_PODS_KEEP_SOURCE = everyFlow("neighbour/masqueraded", (world) => ({
  ...POD_FLOWS,
  exceptFrom: [shopIpIn(world)],
  to: [SERVICE, shopIpIn(world)],
  judge: leavesAs(),
}));

const REMOTE_PODS_KEEP_SOURCE: Condition = {
  reason: "neighbour/masqueraded",
  inWorld: (world) =>
    findTrafficProblem(world, "worker-1", { from: "10.244.1.2-10.244.255.254", to: shopIpIn(world) }, isUntranslated),
};

/** curl exits with 28 on a timeout. */
const OUTCOME_BY_EXIT_CODE: Readonly<Record<number, string>> = { 0: "answered", 28: "dropped" };

const RUNS: readonly Run[] = [
  ...rows("returns", { with: [`ssh worker-1 iptables -t nat -D ${NO_MASQUERADE_RULE}`], without: [] }, (steps) => [
    ...steps,
    `kubectl exec shop -- ${CURL} ${SERVICE}`,
    observe("source", ({ world, lines }) => {
      const source = packetsIn(lines).find(
        (packet) => packet.at === "shop" && packet.step === "in" && packet.flags === "S",
      )?.source;
      if (source === podIp(world, "shop")) return "shop";
      return source === SERVICE ? "service" : "bridge";
    }),
    observe("end", curlOutcome),
  ]),
  { steps: [`kubectl exec client -- ${CURL} ${SERVICE}`, observe("others", curlOutcome)] },
];

export const code: LabCode = {
  checks: {
    repaired: atTheEnd(({ world }) =>
      exec(world, CALLS_ITSELF).exitCode === 0
        ? firstUnmet(world, WORKS_AFTER_REPLACEMENT, WORKS_AT_ANY_ADDRESS)
        : failed(world),
    ),
    neighbour: atTheEnd(({ world }) =>
      exec(world, `kubectl exec client -- curl -s -m 2 ${SERVICE}`).exitCode === 0
        ? firstUnmet(world, CLIENT_KEEPS_SOURCE, LOCAL_PODS_KEEP_SOURCE, REMOTE_PODS_KEEP_SOURCE)
        : { kind: "failed", reason: "neighbour", facts: {} },
    ),
  },
  runs: RUNS,
};

function failed(world: World): Failure {
  const hasRule = printedBy(world, "ssh worker-1 iptables -t nat -S POSTROUTING").includes(NO_MASQUERADE_RULE);
  return { kind: "failed", reason: hasRule ? "repaired" : "repaired/other", facts: {} };
}

function curlOutcome({ exitCode }: Seen): string {
  return OUTCOME_BY_EXIT_CODE[exitCode] ?? "refused";
}

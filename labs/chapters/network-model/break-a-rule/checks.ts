import type { World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { CURL, observe, rows, SHOW_PODS, succeeded } from "../../../authoring/steps.ts";
import { trialsAfter } from "../../../checks/network/connections.ts";
import { field, firstUnmet } from "../../../checks/goals.ts";
import { closed, peer } from "../../../checks/network/policies.ts";
import { routedBetween } from "../../../checks/network/repairs.ts";
import { atTheEnd, checksFor } from "../../../checks/temporal.ts";
import { isDelivered, isUntranslated, podTraffic } from "../../../checks/network/node-tables.ts";
import type { Evaluator } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podOn } from "../../../checks/network/node-commands.ts";
import type { Run } from "../../../model/run.ts";
import { ipOf, lastRequestCommand, lastClientOf, ownerOfPrintedAddress } from "../address-owner.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const NODE_OF: Readonly<Record<string, string>> = {
  ann: "worker-1",
  ben: "worker-2",
  cem: "worker-3",
  dan: "worker-5",
};
const CLIENTS = Object.keys(NODE_OF);

function curlCommand(world: World, client: string, server: string): string {
  return `kubectl exec ${client} -- curl -s -m 1 -o /dev/null ${ipOf(world, server)}`;
}

const VAULT_CLOSED = closed("vault/others", [
  [...CLIENTS, "shop", "new"].map((app) => peer("default", app)),
  [peer("default", "vault")],
]);

/** A Pod that starts on worker-5 later also gets an address from the node's own range. */
const LATER_POD = trialsAfter(
  podOn("worker-5", "later-pod"),
  "kubectl wait --for=condition=Ready pod/later-pod --timeout=30s",
)("dan/range", ({ addressOf }) => {
  const ip = addressOf("default/later-pod");
  if (ip.startsWith("10.244.4.")) return undefined;
  return ip === "0.0.0.0" ? phrase("unaddressed") : phrase("other-range", { ip });
});

const RUNS: readonly Run[] = rows(
  "troubles",
  { ...Object.fromEntries(CLIENTS.map((pod) => [pod, [pod, "shop"] as const])), vault: ["shop", "vault"] as const },
  ([client, server]) => [
    SHOW_PODS,
    ({ world }) => [`kubectl exec ${client} -- ${CURL} ${ipOf(world, server)}`],
    (seen) => (succeeded(seen) ? [lastRequestCommand(server)] : []),
    observe("rule", (seen) => {
      if (seen.lines.some(({ reason }) => reason === "PacketDropped")) return "none";
      if (seen.results[0]?.exitCode !== 0) return "reach";
      if (ipOf(seen.world, client) === ipOf(seen.world, server)) return "own-ip";
      return ownerOfPrintedAddress(seen) === client ? "none" : "no-nat";
    }),
  ],
);

export const code: LabCode = {
  checks: {
    ...checksFor(CLIENTS, reachesShopWithoutNat),
    vault: vaultStaysClosed(),
  },
  runs: RUNS,
};

/** The client reaches the shop, and the shop sees the client's own address. */
function reachesShopWithoutNat(client: string): Evaluator {
  return atTheEnd(({ world }) => {
    const { world: later, exitCode } = exec(world, curlCommand(world, client, "shop"));
    const hasUniqueIp = ipOf(world, client) !== ipOf(world, "shop");
    const visitor = exitCode === 0 && hasUniqueIp ? lastClientOf(later, "shop") : "";
    if (visitor !== client) return { kind: "failed", reason: client, facts: { visitor: visitorName(visitor) } };
    const node = NODE_OF[client] ?? "";
    return firstUnmet(
      world,
      field("moved", { plural: "pods", name: client }, "spec.nodeName", node),
      field("moved", { plural: "pods", name: "shop" }, "spec.nodeName", "worker-4"),
      client === "dan"
        ? field("dan/range", { plural: "pods", name: client }, "status.podIP", /^10\.244\.4\./)
        : routedBetween("other-pods", node, "worker-4"),
      podTraffic("other-pods", [node], isDelivered, () => isUntranslated),
      ...(client === "dan" ? [LATER_POD] : []),
    );
  });
}

function visitorName(owner: string): Fact {
  const names: Readonly<Record<string, Fact>> = {
    "": phrase("no-request"),
    bridge: phrase("bridge"),
    outside: phrase("outside"),
  };
  return names[owner] ?? owner;
}

function vaultStaysClosed(): Evaluator {
  return atTheEnd(({ world }) => {
    const isOpen = exec(world, curlCommand(world, "shop", "vault")).exitCode === 0;
    return isOpen ? { kind: "failed", reason: "vault", facts: {} } : firstUnmet(world, VAULT_CLOSED);
  });
}

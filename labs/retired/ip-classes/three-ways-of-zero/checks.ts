import { type Route, routeFor, specialBlockOf, type World } from "@workbook/engine";
import { observe, rows, succeeded } from "../../../authoring/steps.ts";
import { podIp } from "../../../checks/network/addresses.ts";
import { tableOf } from "../../../checks/fork.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run, Truth } from "../../../model/run.ts";
import { podAt } from "../../../authoring/small-world.ts";
import type { Step } from "../../../scenario/step.ts";

/** The routing table of the task. */
const ROUTES: readonly Route[] = [
  { cidr: "0.0.0.0/0", via: "gateway" },
  { cidr: "10.0.0.0/8", via: "east" },
  { cidr: "10.1.0.0/16", via: "north" },
];
const DESTINATIONS = ["11.0.0.1", "10.1.200.3", "10.0.0.1", "192.0.2.9", "10.2.0.1"] as const;
const SPECIAL = ["0.0.0.0", "255.255.255.255"] as const;

/** Source: RFC 1122, 3.2.1.3 (this host), RFC 2131 (DHCP), POSIX INADDR_ANY, RFC 4632 (the prefix of length 0). */
const MEANINGS = {
  "dhcp-source": "no-address-yet",
  listen: "all-local",
  "route-prefix": "every-destination",
  "packet-to-it": "never",
} as const;

const RUNS: readonly Run[] = rows("reach", { "same-pod": "server", "other-pod": "other" }, (pod) => [
  fetchStep(pod, () => "localhost"),
  observe("localhost", succeeded),
  fetchStep(pod, (world) => podIp(world, "server")),
  observe("pod-ip", succeeded),
]);

export const code: LabCode = {
  isSettled: (world) => ["server", "other"].every((pod) => isReady(world, pod)),
  runs: RUNS,
  calculated,
};

function isReady(world: World, pod: string): boolean {
  const statuses = podAt(world, pod).status?.containerStatuses ?? [];
  return statuses.length > 0 && statuses.every((status) => status.ready === true);
}

function fetchStep(pod: string, hostIn: (world: World) => string): Step {
  return ({ world }) => [`kubectl exec ${pod} -c side -- wget -qO /dev/null ${hostIn(world)}:80 && echo reached`];
}

function calculated(): Truth {
  const yesOrNo = (holds: boolean | undefined): string => (holds === true ? "yes" : "no");
  return {
    meanings: MEANINGS,
    packets: tableOf(SPECIAL, specialBlockOf, {
      source: (block) => yesOrNo(block?.isSource),
      destination: (block) => yesOrNo(block?.isDestination),
    }),
    hops: tableOf(DESTINATIONS, (ip) => routeFor(ROUTES, ip)?.via ?? "", { hop: (via) => via }),
  };
}

import type { World } from "@workbook/engine";
import { farPod, pod, SERVE_HOSTNAME, WAIT_FOR_POD_START } from "../../../checks/network/network-pods.ts";
import { firstOf, trialsAfter } from "../../../checks/network/connections.ts";
import { goal } from "../../../checks/goals.ts";
import { podAt } from "../../../authoring/small-world.ts";
import { everyFlow, goesTo, podRangeOf } from "../../../checks/network/flows.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

const SEARCH = "10.96.0.81";
const STATUS = "10.96.0.82";
const CRAWLER = "default/crawler";

/** The only endpoint gets a new address, which also makes kube-proxy write its rules again. */
const trial = trialsAfter(
  "kubectl delete pod search --now",
  pod("search", SERVE_HOSTNAME, { node: "worker-2" }),
  farPod("worker-1", "10.244.0"),
  WAIT_FOR_POD_START,
);

const TO_SEARCH = { node: "worker-1", to: [SEARCH], protocols: ["tcp"], port: 80 } as const;

/** Where the endpoint could be next, on either node. */
const NEXT_ADDRESSES = ["10.244.0.200", "10.244.1.200"];

function addressOf(world: World, name: string): string {
  return podAt(world, name).status?.podIP ?? "";
}

export const code: LabCode = {
  checks: {
    blocked: goal(
      trial("blocked", ({ fails }) => fails(CRAWLER, SEARCH, 80)),
      everyFlow("blocked", (world) => ({
        ...TO_SEARCH,
        from: [addressOf(world, "crawler")],
        judge: (flow, send) =>
          firstOf(NEXT_ADDRESSES, (to) => {
            const { isDropped, destination } = send({ ...flow, moved: { from: addressOf(world, "search"), to } });
            return !isDropped && destination === to ? phrase("reaches", { address: to }) : undefined;
          }),
      })),
    ),
    open: goal(
      trial("open/clients", ({ opens }) =>
        firstOf(["default/client", "worker-1:far"], (from) => opens(from, SEARCH, 80)),
      ),
      trial("open/services", ({ opens }) => opens(CRAWLER, STATUS, 80) ?? opens(CRAWLER, "10.96.0.1", 443)),
      everyFlow("open/clients", (world) => ({
        ...TO_SEARCH,
        from: [podRangeOf("worker-1")],
        exceptFrom: [addressOf(world, "crawler")],
        judge: goesTo(`${addressOf(world, "search")}:9376`),
      })),
      everyFlow("open/services", (world) => ({
        node: "worker-1",
        from: [addressOf(world, "crawler")],
        to: ["10.96.0.1-10.111.255.254"],
        exceptTo: [SEARCH],
        protocols: ["tcp", "udp"],
        judge: (flow, send) => (send(flow).isDropped ? phrase("flow-dropped") : undefined),
      })),
    ),
  },
};

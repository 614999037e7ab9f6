import { farPod, NGINX, pod, WAIT_FOR_POD_START } from "../../../checks/network/network-pods.ts";
import {
  firstOf,
  checkSourcePreserved,
  type ConnectionTrial,
  trialsAfter,
} from "../../../checks/network/connections.ts";
import { goal } from "../../../checks/goals.ts";
import { everyFlow, leavesAs, podRangeOf } from "../../../checks/network/flows.ts";
import { ANYWHERE } from "../../../checks/network/ranges.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { PARTNER, publicAddress } from "../internet.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const NODE_IP = "192.168.64.3";
const FAR_POD_IP = "10.244.0.254";
const OFFICE = ["10.9.0.5", "10.9.255.5"];
/** The server that the task names, and servers on both sides of the office's and the Pods' networks. */
const PRIVATE = ["172.20.0.9", "10.8.255.5", "10.10.0.5", "10.245.0.5"];

const PODS = { node: "worker-1", from: [podRangeOf("worker-1")] };

/** The two exempt networks, the node itself, and the cluster IPs that kube-proxy translates. */
const NOT_MASQUERADED = ["10.244.0.0/16", "10.9.0.0/16", NODE_IP, "10.96.0.0/24"];

const withFarPod = trialsAfter(farPod("worker-1", "10.244.0"));

function expectSource({ fetch }: ConnectionTrial, server: string, expected: string): Fact | undefined {
  const seen = fetch("worker-1:far", server);
  if (seen === expected) return undefined;
  return seen === "" ? phrase("no-response-from", { server }) : phrase("sees", { server, seen });
}

export const code: LabCode = {
  checks: {
    translated: goal(
      withFarPod("translated", (probe) =>
        firstOf([PARTNER, "192.0.2.7"], (server) => expectSource(probe, server, publicAddress(1))),
      ),
      withFarPod("translated/private", (probe) => firstOf(PRIVATE, (server) => expectSource(probe, server, NODE_IP))),
      everyFlow("translated/all", () => ({
        ...PODS,
        to: ANYWHERE,
        exceptTo: NOT_MASQUERADED,
        judge: leavesAs(NODE_IP),
      })),
    ),
    unchanged: goal(
      withFarPod("unchanged/office", (probe) => firstOf(OFFICE, (server) => expectSource(probe, server, FAR_POD_IP))),
      withFarPod("unchanged/pods", (probe) => checkSourcePreserved(probe, "default/client", "default/web")),
      trialsAfter(pod("new-web", NGINX, { node: "worker-1" }), WAIT_FOR_POD_START)("unchanged/pods", (probe) =>
        checkSourcePreserved(probe, "default/web", "default/new-web"),
      ),
      everyFlow("unchanged/office", () => ({ ...PODS, to: ["10.9.0.1-10.9.255.254"], judge: leavesAs() })),
      everyFlow("unchanged/pods", () => ({ ...PODS, to: ["10.244.0.2-10.244.255.254"], judge: leavesAs() })),
    ),
  },
};

import {
  advance,
  type BalancingLayer,
  boot,
  exec,
  ipvsLegs,
  type IpvsMode,
  maySplit,
  type Sent,
  type World,
} from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import { withManifest, printedBy, SECOND } from "../../authoring/small-world.ts";
import { devicesBetween } from "./data-center.ts";

/** The experiments that verify the load balancing chapter's quiz answers and misconceptions. */

const LAYERS: readonly BalancingLayer[] = ["2", "3", "4", "7"];

/** The first request of a client on the internet. Its frames come from the border router. */
const FIRST_REQUEST: Sent = { hardware: "border", addresses: "198.51.100.9", ports: "40001", request: "GET /cart 1" };

/** Returns the layers at which a load balancer may pick another backend than for the first request, such as `4,7`. */
function rebalancingLayers(differences: Partial<Sent>): string {
  const later = { ...FIRST_REQUEST, request: "GET /cart 2", ...differences };
  return LAYERS.filter((layer) => maySplit(layer, FIRST_REQUEST, later)).join(",");
}

/** Describes the frame that carries the real server's reply on its first hop. */
function replyFrame(mode: IpvsMode): string {
  return ipvsLegs(mode).reply.frame;
}

/** One Pod on the first of two nodes, open at node port 30080. */
function worldWithNodePort(): World {
  const manifest = `apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  nodeName: worker-1
  containers:
    - { name: web, image: "hashicorp/http-echo:1.0", args: ["-text=web"] }
    - { name: second, image: "busybox:1.36", command: [sleep, "100000"] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  type: NodePort
  selector: { app: web }
  ports: [{ port: 80, targetPort: 5678, nodePort: 30080 }]
`;
  const world = boot({ nodes: [{ name: "worker-1" }, { name: "worker-2" }] }, { seed: 8 });
  return advance(withManifest(world, manifest), { for: 10 * SECOND });
}

function nodePortListener(): string {
  return printedBy(worldWithNodePort(), "ssh worker-1 ss -lnt").includes("30080") ? "program" : "rules";
}

function tryCreateService(command: string): string {
  const { stderr } = exec(worldWithNodePort(), command);
  if (stderr.includes("not in the valid range")) return "range";
  return stderr.includes("allocated") ? "taken" : "works";
}

export const experiments: Experiments = {
  "load-balancing-same-connection": () => rebalancingLayers({}),
  "load-balancing-new-client": () => rebalancingLayers({ addresses: "198.51.100.77" }),
  "load-balancing-same-rack": () => devicesBetween("server-a1", "server-a2") ?? 0,
  "load-balancing-nat-reply": () => replyFrame("nat"),
  "load-balancing-dr-reply": () => replyFrame("dr"),
  "load-balancing-dr-address": () => ipvsLegs("dr").request.to,
  "load-balancing-needs-address": () => ipvsLegs("dr").reply.from,
  "load-balancing-listener": nodePortListener,
  "load-balancing-port-80": () => tryCreateService("kubectl create service nodeport wish --tcp=80 --node-port=80"),
};

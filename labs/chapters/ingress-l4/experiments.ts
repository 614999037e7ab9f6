import { advance, exec, type Topology, type World, type NodeSpec } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import type { Values } from "../../model/phrase.ts";
import { afterCommands, withManifest, worldOf } from "../../authoring/small-world.ts";
import { SET_LOCAL_POLICY, distributeRequests } from "./shares.ts";
import { shopWith } from "./shop.ts";
import { traceNodePort, addressOwner, addressesAt } from "./packet-path.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

const CLOUD: Omit<Topology, "nodes"> = { loadBalancers: ["203.0.113.10"] };

function shopOn(pods: Readonly<Record<string, number>>, rest: Omit<Topology, "nodes"> = CLOUD, nodes = 3): World {
  const names = Array.from({ length: nodes }, (_, index) => ({ name: `worker-${index + 1}` }));
  return advance(withManifest(worldOf(names, rest), shopWith(pods)), { for: 8000 });
}

const NODES_AND_BALANCER: readonly NodeSpec[] = [
  { name: "worker-1" },
  { name: "worker-2" },
  { name: "balancer", taints: [{ key: "role", value: "balancer", effect: "NoSchedule" }] },
];

const SHOP_ON_ONE_NODE = `apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop } }
spec:
  nodeName: worker-1
  containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  type: NodePort
  selector: { app: shop }
  ports: [{ port: 80, nodePort: 30080 }]
`;

/** One Pod, and a node that acts as the load balancer. */
function withBalancerNode(): World {
  return advance(withManifest(worldOf(NODES_AND_BALANCER), SHOP_ON_ONE_NODE), { for: 8000 });
}

function replyDestination(): string {
  const world = withBalancerNode();
  return addressOwner(world, addressesAt(traceNodePort(world, "worker-2"), "worker-1 eth0 out S.").destination);
}

/** Returns the source that a Pod sees under the given externalTrafficPolicy. */
function sourceSeenByPod({ policy = "Cluster" }: Values): string {
  const world = shopOn({ "worker-1": 1 });
  const configured = policy === "Local" ? advance(exec(world, SET_LOCAL_POLICY).world, { for: 3000 }) : world;
  return distributeRequests(configured, 1).sender;
}

/** Requests for each Pod of the first node, under Local. */
function requestsPerPod({ first = 2, second = 1, requests = 600 }: Values): number {
  const world = shopOn({ "worker-1": Number(first), "worker-2": Number(second) }, CLOUD, 2);
  return (
    distributeRequests(advance(exec(world, SET_LOCAL_POLICY).world, { for: 3000 }), Number(requests)).each[
      "worker-1"
    ] ?? 0
  );
}

function localWithoutPod(): string {
  const local = advance(exec(shopOn({ "worker-1": 1 }), SET_LOCAL_POLICY).world, { for: 3000 });
  const { exitCode } = exec(local, "curl -s -m 2 http://worker-2:30080/");
  if (exitCode === 0) return "answered";
  // curl exits with 28 on a timeout.
  return exitCode === 28 ? "lost" : "refused";
}

const PRINT_EXTERNAL_IP = "kubectl get service shop -o jsonpath={.status.loadBalancer.ingress[0].ip}";

function noCloud(): string {
  return exec(shopOn({ "worker-1": 1 }, {}), PRINT_EXTERNAL_IP).stdout === "" ? "pending" : "address";
}

function recreateService(): string {
  const deleted = afterCommands(shopOn({ "worker-1": 1 }, {}), "kubectl delete service shop");
  return exec(advance(withManifest(deleted, shopWith({})), { for: 8000 }), PRINT_EXTERNAL_IP).stdout === ""
    ? "pending"
    : "address";
}

function patchStatusAddress(): string {
  const body = JSON.stringify({ status: { loadBalancer: { ingress: [{ ip: "203.0.113.77" }] } } });
  const patched = afterCommands(
    shopOn({ "worker-1": 1 }),
    `kubectl patch service shop --subresource=status -p '${body}'`,
  );
  return exec(patched, "curl -s -m 2 http://203.0.113.77/").exitCode === 0 ? "answered" : "nobody";
}

function listener(): string {
  return exec(shopOn({ "worker-1": 1 }), "ssh worker-1 ss -lnt").stdout.includes(":30080") ? "program" : "rules";
}

function otherNode(): string {
  const { exitCode } = exec(shopOn({ "worker-1": 1 }), "curl -s -m 2 http://worker-2:30080/");
  return exitCode === 0 ? "answered" : "refused";
}

/** Returns the first of these ports that the API server accepts. */
function allowedNodePort(): string {
  const world = shopOn({ "worker-1": 1 });
  const ports = ["443", "8080", "31000"];
  const isAccepted = (port: string): boolean =>
    exec(world, `kubectl create service nodeport other --tcp=80 --node-port=${port}`).exitCode === 0;
  return ports.find(isAccepted) ?? "none";
}

/** What a Service of type NodePort adds to the addresses of a node. */
function nodeAddressChange(): string {
  const line = "kubectl get nodes -o jsonpath={.items[*].status.addresses[*].address}";
  const withService = shopOn({ "worker-1": 1 }, {});
  const withoutService = afterCommands(withService, "kubectl delete service shop");
  return exec(withService, line).stdout === exec(withoutService, line).stdout ? "port" : "public";
}

export const experiments: Experiments = {
  "balancer-reply-to": replyDestination,
  "balancer-sender": sourceSeenByPod,
  "balancer-share": requestsPerPod,
  "balancer-local-without-pod": localWithoutPod,
  "balancer-no-cloud": noCloud,
  "balancer-made-again": recreateService,
  "balancer-by-hand": patchStatusAddress,
  "balancer-listener": listener,
  "balancer-other-node": otherNode,
  "balancer-range": allowedNodePort,
  "balancer-address": nodeAddressChange,
};

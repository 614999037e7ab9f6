import { client, farPod, ipOf, NGINX, pod } from "../../../authoring/network-pods.ts";
import { commandLab } from "../../../authoring/task-lab.ts";
import { firstOf, seenUnchanged, trialsAfter } from "../../../checks/connections.ts";
import { goal, guard } from "../../../checks/goals.ts";
import type { Lab } from "../../../model/lab.ts";

const VIP = "10.200.0.10";

const trial = trialsAfter(farPod("worker-1", "10.244.0"));

export const serviceByHand: Lab = commandLab({
  id: "pod-to-service/service-by-hand",
  seed: 2911,
  setUp: [client("client", { node: "worker-1" }), pod("web", NGINX, { node: "worker-2" })],
  goals: [
    goal(
      "pods",
      trial("pods", ({ opens }) => opens("default/client", VIP, 8080) ?? opens("worker-1:far", VIP, 8080)),
      trial("pods/server", (one) => seenUnchanged(one, "default/client", "default/web", [VIP, 8080])),
    ),
    goal(
      "node",
      trial("node", ({ fetch }) => (fetch("worker-1", VIP, 8080).includes("nginx") ? undefined : "no page")),
    ),
    guard(
      "only",
      trial("only", ({ fails }) =>
        firstOf(
          ["default/client", "worker-1"],
          (from) =>
            firstOf([80, 8079, 8081], (port) => fails(from, VIP, port)) ??
            firstOf(["10.200.0.9", "10.200.0.11"], (ip) => fails(from, ip, 8080)),
        ),
      ),
      trial("only/by-hand", ({ run, succeeds }) => {
        if (run("kubectl get services -A -o yaml").includes(VIP)) return "a Service with that address";
        return succeeds("worker-1", `ip addr | grep -F ${VIP}/`) ? "that address on an interface" : undefined;
      }),
    ),
  ],
  allowed: [],
  solution: ["PREROUTING", "OUTPUT"].map(
    (chain) =>
      `ssh worker-1 iptables -t nat -A ${chain} -d ${VIP} -p tcp --dport 8080 -j DNAT --to-destination ${ipOf("web")}:80`,
  ),
});

import { farPod } from "../../../checks/network/network-pods.ts";
import { firstOf, checkSourcePreserved, trialsAfter } from "../../../checks/network/connections.ts";
import { goal } from "../../../checks/goals.ts";
import { podAt } from "../../../authoring/small-world.ts";
import { everyFlow, type FlowJudge, goesTo, leavesAs, podRangeOf } from "../../../checks/network/flows.ts";
import { ANYWHERE } from "../../../checks/network/ranges.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

const VIP = "10.200.0.10";

const trial = trialsAfter(farPod("worker-1", "10.244.0"));

const NODE = { node: "worker-1" };
const PODS = { ...NODE, from: [podRangeOf("worker-1")] };
const PUBLISHED = { to: [VIP], protocols: ["tcp"], port: 8080 } as const;

const onlyPublished: FlowJudge = (flow, send) => {
  if (flow.destination === VIP && flow.protocol === "tcp" && flow.port === 8080) return undefined;
  const { destination, port } = send(flow);
  return destination === flow.destination && port === flow.port ? undefined : phrase("redirected", { destination });
};

export const code: LabCode = {
  checks: {
    pods: goal(
      trial("pods", ({ opens }) => opens("default/client", VIP, 8080) ?? opens("worker-1:far", VIP, 8080)),
      trial("pods/server", (network) => checkSourcePreserved(network, "default/client", "default/web", [VIP, 8080])),
      everyFlow("pods", (world) => ({
        ...PODS,
        ...PUBLISHED,
        judge: goesTo(`${podAt(world, "web").status?.podIP ?? ""}:80`),
      })),
      everyFlow("pods/server", () => ({ ...PODS, ...PUBLISHED, judge: leavesAs() })),
    ),
    node: goal(
      trial("node", ({ fetch }) => (fetch("worker-1", VIP, 8080).includes("nginx") ? undefined : phrase("no-page"))),
    ),
    only: goal(
      trial("only", ({ fails }) =>
        firstOf(
          ["default/client", "worker-1"],
          (from) =>
            firstOf([80, 8079, 8081], (port) => fails(from, VIP, port)) ??
            firstOf(["10.200.0.9", "10.200.0.11"], (ip) => fails(from, ip, 8080)),
        ),
      ),
      ...[PODS, NODE].map((clients) =>
        everyFlow("only", () => ({
          ...clients,
          to: [VIP, ...ANYWHERE],
          exceptTo: ["10.96.0.0/24"],
          judge: onlyPublished,
        })),
      ),
      trial("only/by-hand", ({ run, succeeds }) => {
        if (run("kubectl get services -A -o yaml").includes(VIP)) return phrase("service");
        return succeeds("worker-1", `ip addr | grep -F ${VIP}/`) ? phrase("interface") : undefined;
      }),
    ),
  },
};

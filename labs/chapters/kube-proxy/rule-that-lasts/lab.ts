import { client, farPod, ipOf, pod, SERVE_HOSTNAME, STARTED } from "../../../authoring/network-pods.ts";
import { commandLab } from "../../../authoring/task-lab.ts";
import { firstOf, trialsAfter } from "../../../checks/connections.ts";
import { goal, guard } from "../../../checks/goals.ts";
import type { Lab } from "../../../model/lab.ts";

const [SEARCH, STATUS] = ["10.96.0.81", "10.96.0.82"];
const CRAWLER = "default/crawler";

function service(name: string, ip: string): string {
  return `kubectl expose pod search --name=${name} --port=80 --target-port=9376 --cluster-ip=${ip}`;
}

/** The only endpoint gets a new address, which also makes kube-proxy write its rules again. */
const trial = trialsAfter(
  "kubectl delete pod search --now",
  pod("search", SERVE_HOSTNAME, { node: "worker-2" }),
  farPod("worker-1", "10.244.0"),
  STARTED,
);

export const ruleThatLasts: Lab = commandLab({
  id: "kube-proxy/rule-that-lasts",
  seed: 3011,
  setUp: [
    ...["crawler", "client"].map((name) => client(name, { node: "worker-1" })),
    pod("search", SERVE_HOSTNAME, { node: "worker-2" }),
    service("search", SEARCH),
    service("status", STATUS),
  ],
  goals: [
    goal(
      "blocked",
      trial("blocked", ({ fails }) => fails(CRAWLER, SEARCH, 80)),
    ),
    guard(
      "open",
      trial("open/clients", ({ opens }) =>
        firstOf(["default/client", "worker-1:far"], (from) => opens(from, SEARCH, 80)),
      ),
      trial("open/services", ({ opens }) => opens(CRAWLER, STATUS, 80) ?? opens(CRAWLER, "10.96.0.1", 443)),
    ),
  ],
  allowed: [],
  solution: [`ssh worker-1 iptables -t raw -A PREROUTING -s ${ipOf("crawler")} -d ${SEARCH} -j DROP`],
});

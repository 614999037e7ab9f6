import { client, echoServers, NGINX, pod, STARTED } from "../../../authoring/network-pods.ts";
import { applying, commandLab } from "../../../authoring/task-lab.ts";
import { firstOf, seenUnchanged, trialsAfter } from "../../../checks/connections.ts";
import { goal, guard } from "../../../checks/goals.ts";
import type { Lab } from "../../../model/lab.ts";

const SERVICE = "10.96.0.44";
const TRACKER = "198.51.100.7";
const [NEAR, FAR] = ["default/new-web-1", "default/new-web-2"];

const POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders
spec:
  podSelector:
    matchLabels:
      app: orders
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: website
      ports:
        - port: 80
`;

const trial = trialsAfter(
  client("new-web-1", { node: "worker-1", labels: "app=web" }),
  client("new-web-2", { node: "worker-2", labels: "app=web" }),
  client("stranger", { node: "worker-1", labels: "tier=test" }),
  client("website", { node: "worker-2", labels: "app=website" }),
  STARTED,
);

export const brokenPath: Lab = commandLab({
  id: "glossary/broken-path",
  seed: 3712,
  cluster: { policies: "enforced", outside: echoServers(TRACKER) },
  setUp: [
    client("web-1", { node: "worker-1", labels: "app=web" }),
    client("web-2", { node: "worker-2", labels: "app=web" }),
    pod("orders", NGINX, { node: "worker-2", labels: "app=orders" }),
    `kubectl expose pod orders --port=80 --target-port=8080 --cluster-ip=${SERVICE}`,
    applying(POLICY),
    STARTED,
    `ssh worker-1 'iptables -A FORWARD -d ${TRACKER} -j DROP; iptables -A FORWARD -p udp -j DROP'`,
    "ssh worker-2 'ip route replace 10.244.0.0/24 via 192.168.64.30; sysctl -w net.bridge.bridge-nf-call-iptables=0'",
  ],
  goals: [
    goal(
      "name",
      trial("name", ({ run }) =>
        run("kubectl exec new-web-1 -- dig +short orders.default.svc.cluster.local") === SERVICE
          ? undefined
          : "no address",
      ),
    ),
    goal(
      "pod",
      trial("pod", ({ opens }) => opens(NEAR, "default/orders", 80)),
    ),
    goal(
      "service",
      trial("service", ({ opens }) => opens(NEAR, SERVICE, 80)),
      trial("service/same-node", ({ opens }) => opens(FAR, SERVICE, 80)),
      trial("service/source", (one) =>
        firstOf([NEAR, FAR], (from) => seenUnchanged(one, from, "default/orders", ["orders", 80])),
      ),
      trial("service/only-web", ({ fails }) =>
        firstOf(["default/stranger", "default/website"], (from) => fails(from, "default/orders", 80)),
      ),
    ),
    guard(
      "tracker",
      trial("tracker", ({ fails }) => fails(NEAR, TRACKER, 80)),
    ),
  ],
  allowed: [
    "change Service default/orders",
    "delete Service default/orders",
    "delete Endpoints default/orders",
    "change NetworkPolicy default/orders",
    "delete NetworkPolicy default/orders",
  ],
  solution: [
    "ssh worker-1 iptables -D FORWARD -p udp -j DROP",
    "ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.3",
    `kubectl patch networkpolicy orders --type=json -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector/matchLabels/app","value":"web"}]'`,
    `kubectl patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`,
    "ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1",
  ],
});

import type { World } from "@workbook/engine";
import { onNode, tunnelEnd } from "../../../authoring/node-commands.ts";
import { applying, commandLab } from "../../../authoring/task-lab.ts";
import { type Condition, goal, guard, outputOf, prints } from "../../../checks/goals.ts";
import { once, withNewPods } from "../../../checks/pings.ts";
import type { Lab } from "../../../model/lab.ts";

const IPS = ["192.168.64.3", "192.168.64.4"] as const;
const NODES = ["worker-1", "worker-2"];
const CONFLIST = "/etc/cni/net.d/05-overlay.conflist";
const RULE = "OUTPUT -p icmp --icmp-type fragmentation-needed -j DROP";

function conflist(index: number): string {
  return `{
  "cniVersion": "1.0.0",
  "name": "overlay",
  "plugins": [
    {
      "type": "bridge",
      "isDefaultGateway": true,
      "mtu": 1500,
      "ipam": { "type": "host-local", "ranges": [[{ "subnet": "10.244.${index}.0/24" }]] }
    }
  ]
}
`;
}

function deployment(name: string, node: string, script: string): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      nodeName: ${node}
      terminationGracePeriodSeconds: 1
      containers:
        - { name: main, image: "busybox:1.37", command: [sh, -c, "${script}"] }
`;
}

const withNew = once((world) => withNewPods(world, NODES));

function hasMtu(reason: string, pod: string, prepare = (world: World): World => world): Condition {
  const inWorld = (world: World): string | undefined => {
    const [, mtu = "none"] =
      / mtu (\d+)/.exec(outputOf(prepare(world), [`kubectl exec ${pod} -- ip link show eth0`])) ?? [];
    return mtu === "1350" ? undefined : `${pod} has the MTU ${mtu}`;
  };
  return { reason, inWorld };
}

export const largeResponsesHang: Lab = commandLab({
  id: "pod-to-pod-cross-node/large-responses-hang",
  seed: 3008,
  cluster: { underlay: "plain", nodes: NODES.map((name) => ({ name, images: "all" })) },
  setUp: [
    ...([1, 2] as const).flatMap((node) => [
      onNode(
        `worker-${node}`,
        "ip link set eth0 mtu 1400",
        ...tunnelEnd(node, IPS, "id 1 dstport 8472"),
        `iptables -A ${RULE}`,
      ),
      `ssh worker-${node} 'cat > ${CONFLIST}' <<'EOF'\n${conflist(node - 1)}EOF`,
    ]),
    applying(deployment("files", "worker-2", "echo ok > /tmp/small; seq 900 > /tmp/large; httpd -f -p 80 -h /tmp")),
    applying(deployment("client", "worker-1", "sleep 86400")),
    "kubectl expose deployment files --port 80",
  ],
  goals: [
    goal("new-pods", ...NODES.map((node) => hasMtu("new-pods", `new-on-${node}`, withNew))),
    goal(
      "download",
      ...["client", "files"].map((name) => hasMtu("download/old", `deployment/${name}`)),
      prints("download", ["kubectl exec deployment/client -- wget -qO- -T 2 files/large | tail -1"], /^900$/),
    ),
    guard(
      "network",
      ...NODES.flatMap((node) => [
        prints(
          "network",
          [`ssh ${node} ip link | grep -E ' (eth0|vxlan0):' | grep -o 'mtu [0-9]*'`],
          /^mtu 1400\s+mtu 1350$/,
        ),
        prints(
          "network/firewall",
          [`ssh ${node} iptables -S OUTPUT | grep -E 'icmp|-A.*ACCEPT'`],
          /^-A OUTPUT -p icmp .*3\/4 -j DROP$/,
        ),
      ]),
    ),
  ],
  allowed: ["change Deployment default/*", "delete Pod default/*"],
  solution: [
    ...NODES.map((node) => onNode(node, `sed -i s/1500/1350/ ${CONFLIST}`)),
    "kubectl rollout restart deployment/client deployment/files",
  ],
});

import type { World } from "@workbook/engine";
import { type Condition, field, goal, outputOf, prints } from "../../../checks/goals.ts";
import { memoizeByWorld, withNewPods } from "../../../checks/network/pings.ts";
import { networkOf, customRulesOf } from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const NODES = ["worker-1", "worker-2"];

const APPLICATIONS = [
  ["files", "worker-2", "echo ok > /tmp/small; seq 900 > /tmp/large; httpd -f -p 80 -h /tmp"],
  ["client", "worker-1", "sleep 86400"],
] as const;

const addNewPods = memoizeByWorld((world) => withNewPods(world, NODES));

function hasMtu(reason: string, pod: string, prepare = (world: World): World => world): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const [, mtu] = / mtu (\d+)/.exec(outputOf(prepare(world), [`kubectl exec ${pod} -- ip link show eth0`])) ?? [];
    if (mtu === undefined) return phrase("no-interface", { pod });
    return mtu === "1350" ? undefined : phrase("mtu", { pod, mtu });
  };
  return { reason, inWorld };
}

function keepsAddresses(node: string): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const devices = networkOf(world, node).spaces[node]?.devices ?? {};
    const changed = ["eth0", "vxlan0"].find((name) => devices[name]?.addresses.length !== 1);
    return changed && phrase("other-addresses", { device: changed, node });
  };
  return { reason: "network", inWorld };
}

function keepsRules(node: string): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const [first, ...added] = customRulesOf(networkOf(world, node).spaces[node]);
    const isUnchanged = first === "filter OUTPUT -p icmp -m icmp --icmp-type 3/4 -j DROP" && added.length === 0;
    return isUnchanged ? undefined : phrase("other-rules", { node });
  };
  return { reason: "network/firewall", inWorld };
}

function keepsApplication([name, node, script]: (typeof APPLICATIONS)[number]): readonly Condition[] {
  const deployment = { group: "apps", plural: "deployments", namespace: "default", name };
  const expectedFields = {
    replicas: 1,
    "template.spec.nodeName": node,
    "template.spec.containers.*.command.2": script,
  };
  return Object.entries(expectedFields).map(([path, value]) =>
    field("download/changed", deployment, `spec.${path}`, value),
  );
}

export const code: LabCode = {
  checks: {
    "new-pods": goal(...NODES.map((node) => hasMtu("new-pods", `new-on-${node}`, addNewPods))),
    download: goal(
      ...APPLICATIONS.flatMap(keepsApplication),
      ...["client", "files"].map((name) => hasMtu("download/old", `deployment/${name}`)),
      prints("download", ["kubectl exec deployment/client -- wget -qO- -T 2 files/large | tail -1"], /^900$/),
    ),
    network: goal(
      ...NODES.flatMap((node) => [
        prints(
          "network",
          [`ssh ${node} ip link | grep -E ' (eth0|vxlan0):' | grep -o 'mtu [0-9]*'`],
          /^mtu 1400\s+mtu 1350$/,
        ),
        keepsAddresses(node),
        keepsRules(node),
      ]),
    ),
  },
};

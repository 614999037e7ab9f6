import { etcdMachines } from "../../../engine/cluster/boot/etcd-topology.ts";
import { CONTROL_PLANE, nodeIpOf, podCidrOf, type Topology } from "../../../engine/cluster/boot/topology.ts";

/** etcd's default. */
const QUOTA_BYTES = 2 ** 31;

/** The calls of functions in cluster.sh that build a simulated cluster with real software. */
export function clusterCommands(simulated: Topology): readonly string[] {
  const topology = withControlPlaneNode(simulated);
  const { nodes, loadBalancers = [] } = topology;
  return [
    "network",
    "registry",
    ...nodes.map(({ name, podCidr }, at) => `start_node ${name} ${nodeIpOf(topology, at)} ${podCidr ?? podCidrOf(at)}`),
    ...etcdCommands(topology),
    "start_cluster",
    ...loadBalancers.map((address) => `spawn load_balancer ${address}`),
    ...outsideCommands(topology),
  ];
}

/** kubeadm runs the control plane on a node. */
function withControlPlaneNode(topology: Topology): Topology {
  const { nodes } = topology;
  return nodes[0]?.name === CONTROL_PLANE ? topology : { ...topology, nodes: [{ name: CONTROL_PLANE }, ...nodes] };
}

export function etcdCommands({ etcd }: Topology): readonly string[] {
  if (etcd === undefined) return [];
  const machines = etcdMachines(etcd);
  const members = machines.map(({ name }) => name).filter((name) => etcd.spares?.includes(name) !== true);
  return [
    ...machines.map(({ name, ip }) => `start_machine ${name} ${ip}`),
    `start_etcd ${etcd.quotaBytes ?? QUOTA_BYTES} ${members.join(" ")}`,
  ];
}

export function outsideCommands({ outside: [host] = [], internet }: Topology): readonly string[] {
  if (host?.ip === undefined) return [];
  const gateway = internet && Object.entries(internet.addresses).map(([node, ip]) => `public_address ${node} ${ip}`);
  return [`outside_host ${host.ip} ${host.ports[0]}`, ...(gateway ?? ["route_replies"])];
}

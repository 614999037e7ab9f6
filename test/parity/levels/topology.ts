import { CONTROL_PLANE, nodeIpOf, podCidrOf, type Topology } from "../../../engine/cluster/boot/topology.ts";
import { clusterCommands as kubeadmCommands, etcdCommands, outsideCommands } from "../incidents/topology.ts";

/** kube-proxy's, which a cloud checks unless the Service has its own. */
const HEALTH_PORT = 10_256;

/** The calls of functions in cluster.sh that build a level's cluster, with only what the text of its script uses. */
export function clusterCommands(topology: Topology, script: string): readonly string[] {
  const { nodes, outside = [], loadBalancers = [], addOns = [] } = topology;
  if (nodes[0]?.name === CONTROL_PLANE) return kubeadmCommands(topology);
  if (!script.includes("kubectl")) return ["network", ...machineCommands(topology)];
  return [
    "network",
    "registry",
    ...nodeCommands(topology, script),
    ...loadBalancers.map((address) => `spawn load_balancer ${address} ${HEALTH_PORT}`),
    ...outsideCommands(topology),
    ...outside.slice(1).flatMap(({ ip, ports }) => (ip === undefined ? [] : `outside_host ${ip} ${ports[0]}`)),
    ...(addOns.includes("ingress-controller") ? ["ingress_controller"] : []),
  ];
}

function machineCommands(topology: Topology): readonly string[] {
  const { nodes, etcd } = topology;
  const machines = nodes.map(({ name }, at) => `start_machine ${name} ${nodeIpOf(topology, at)}`);
  if (etcd === undefined) return machines;
  const { heartbeatMillis = 100, electionMillis = 1000 } = etcd;
  // Pre-vote is the default since etcd 3.5.
  const flags = `--pre-vote --heartbeat-interval=${heartbeatMillis} --election-timeout=${electionMillis}`;
  return [...machines, `FLAGS='${flags}'`, ...etcdCommands(topology), "name_machines", "lead etcd-1"];
}

function nodeCommands(topology: Topology, script: string): readonly string[] {
  const nodes = topology.nodes.map((node, at) => ({ podCidr: podCidrOf(at), ip: nodeIpOf(topology, at), ...node }));
  return [
    ...nodes.map(({ name, ip, podCidr }) => `start_node ${name} ${ip} ${podCidr}`),
    "start_control_plane",
    ...(/\blag\b/.test(script) ? ["lag_kube_proxy"] : []),
    ...(topology.underlay === undefined ? ["route_pod_cidrs"] : []),
    ...nodes.map(({ name, podCidr, taints }) => `join_node ${name} '${JSON.stringify({ podCIDR: podCidr, taints })}'`),
    "await_nodes",
    ...new Set(script.match(/workbook\.example\/web-app:[\d.]+/g)?.map((image) => `pull ${image}`)),
    ...nodes.filter(({ cni }) => cni === "none").map(({ name }) => `ssh ${name} 'rm /etc/cni/net.d/*'`),
  ];
}

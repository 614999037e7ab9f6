// Command lines for labs that build networks on nodes. A "host" is a network namespace of worker-1.

/** One line that runs several commands on a node. */
export function onNode(node: string, ...commands: readonly string[]): string {
  return `ssh ${node} '${commands.join("; ")}'`;
}

/** A line that runs a command in a host. */
export function inHost(host: string, command: string): string {
  return `ssh worker-1 ip netns exec ${host} ${command}`;
}

export function newHost(name: string): readonly string[] {
  return [`ip netns add ${name}`, `ip -n ${name} link set lo up`];
}

/** A namespace `switch` whose bridge is a link for several hosts. */
export const NEW_SWITCH: readonly string[] = [
  "ip netns add switch",
  "ip -n switch link add br0 type bridge",
  "ip -n switch link set br0 up",
];

/** A new host whose `eth0` is connected to the switch. */
export function onSwitch(name: string, address?: string): readonly string[] {
  return [
    ...newHost(name),
    `ip -n ${name} link add eth0 type veth peer name to-${name} netns switch`,
    `ip -n switch link set to-${name} master br0 up`,
    `ip -n ${name} link set eth0 up`,
    ...(address === undefined ? [] : [`ip -n ${name} addr add ${address} dev eth0`]),
  ];
}

/** A new host whose `eth0` is connected to an interface of `router`. */
export function behindRouter(name: string, device: string): readonly string[] {
  return [
    ...newHost(name),
    `ip -n ${name} link add eth0 type veth peer name ${device} netns router`,
    `ip -n ${name} link set eth0 up`,
    `ip -n router link set ${device} up`,
  ];
}

/** The same on the router's `eth1`, with an address and a default route. */
export function serverBehindRouter(name: string, ip: string, gateway: string): readonly string[] {
  return [
    ...behindRouter(name, "eth1"),
    `ip -n router addr add ${gateway}/24 dev eth1`,
    `ip -n ${name} addr add ${ip}/24 dev eth0`,
    `ip -n ${name} route add default via ${gateway}`,
  ];
}

/** A line that starts a BusyBox Pod on a node. */
export function podOn(node: string, name: string): string {
  return `kubectl run ${name} --image=busybox:1.37 --overrides='{"spec":{"nodeName":"${node}"}}' -- sleep 86400`;
}

/** A node's end of a VXLAN tunnel, as Flannel builds it. Nodes are numbered from 1, and node N has the Pod CIDR 10.244.(N-1).0/24. */
export function tunnelEnd(node: 1 | 2, ips: readonly [string, string], options: string): readonly string[] {
  const other = 3 - node;
  const [block, mac] = [`10.244.${other - 1}.0`, `02:00:00:00:00:0${other}`];
  return [
    `ip link add vxlan0 address 02:00:00:00:00:0${node} type vxlan ${options} local ${ips[node - 1]} dev eth0`,
    `ip addr add 10.244.${node - 1}.0/32 dev vxlan0`,
    "ip link set vxlan0 up",
    `ip route replace ${block}/24 via ${block} dev vxlan0 onlink`,
    `ip neigh replace ${block} lladdr ${mac} dev vxlan0`,
    `bridge fdb append ${mac} dev vxlan0 dst ${ips[other - 1]}`,
  ];
}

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

/** A line that starts a BusyBox Pod on a node. */
export function podOn(node: string, name: string): string {
  return `kubectl run ${name} --image=busybox:1.37 --overrides='{"spec":{"nodeName":"${node}"}}' -- sleep 86400`;
}

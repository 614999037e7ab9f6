// Generates network topologies as command lines: routers in a chain, each with a LAN, some faults and rules, and probes whose output shows reachability, source
// addresses, TTLs and counters. record.sh runs them in namespaces of a real Linux, and packets.slow.test.ts runs the recording in the engine:
//   node test/parity/packets/topologies.ts > /tmp/commands.txt && test/parity/packets/record.sh /tmp/commands.txt > test/parity/packets/topologies.txt

const COUNT = 40;

type Draw = (below: number) => number;

/** A linear congruential generator, so that a seed always gives the same topology. */
function generator(seed: number): Draw {
  let state = Math.imul(seed, 0x9e37_79b9) >>> 0;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

interface Host {
  readonly name: string;
  readonly ip: string;
  readonly router: number;
}

function upTo(count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

function inNamespace(name: string, command: string): string {
  return `ip netns exec ${name} ${command}`;
}

/** Router N has the LAN 10.N.0.0/24 on a bridge, and the link 10.0.N.0/24 to router N + 1. */
function wiring(routers: readonly number[], hosts: readonly Host[]): readonly string[] {
  const address = (name: string, device: string, ip: string): string =>
    `ip -n ${name} addr add ${ip}/24 dev ${device}; ip -n ${name} link set ${device} up`;
  const addNamespace = (name: string): string => `ip netns add ${name}; ip -n ${name} link set lo up`;
  const lans = routers.map(
    (n) =>
      `${addNamespace(`r${n}`)}; ip -n r${n} link add lan type bridge; ${address(`r${n}`, "lan", `10.${n}.0.1`)}; ${inNamespace(`r${n}`, "sysctl -qw net.ipv4.ip_forward=1")}`,
  );
  const links = routers
    .slice(0, -1)
    .map(
      (n) =>
        `ip link add east netns r${n} type veth peer name west netns r${n + 1}; ${address(`r${n}`, "east", `10.0.${n}.1`)}; ${address(`r${n + 1}`, "west", `10.0.${n}.2`)}`,
    );
  const routes = routers.map((n) =>
    [
      ...routers
        .filter((other) => other > n)
        .map((other) => `ip -n r${n} route add 10.${other}.0.0/24 via 10.0.${n}.2`),
      ...(n > 1
        ? [`ip -n r${n} route add default via 10.0.${n - 1}.1`]
        : [`ip -n r1 route add 10.0.0.0/16 via 10.0.1.2`]),
    ].join("; "),
  );
  const ends = hosts.map(
    ({ name, ip, router }) =>
      `${addNamespace(name)}; ip link add eth0 netns ${name} type veth peer name to-${name} netns r${router}; ip -n r${router} link set to-${name} master lan up; ` +
      `${address(name, "eth0", ip)}; ip -n ${name} route add default via 10.${router}.0.1`,
  );
  return [...lans, ...links, ...routes, ...ends];
}

interface ChangeTarget {
  /** A router that has a link to the east. */
  readonly n: number;
  readonly from: Host;
  readonly to: Host;
}

const CHANGES: readonly ((scene: ChangeTarget) => string)[] = [
  ({ n }) => inNamespace(`r${n}`, "iptables -t nat -A POSTROUTING -o east -j MASQUERADE"),
  ({ n }) =>
    inNamespace(
      `r${n + 1}`,
      `iptables -t nat -A POSTROUTING -o lan ! -s 10.${n + 1}.0.0/24 -j SNAT --to-source 10.${n + 1}.0.1`,
    ),
  ({ from, to }) =>
    inNamespace(`r${from.router}`, `iptables -t nat -A PREROUTING -d 10.99.0.1 -j DNAT --to-destination ${to.ip}`),
  ({ n, to }) => inNamespace(`r${n}`, `iptables -A FORWARD -d ${to.ip} -j DROP`),
  ({ n, from }) =>
    inNamespace(`r${n + 1}`, `iptables -A FORWARD -s ${from.ip} -j REJECT --reject-with icmp-admin-prohibited`),
  ({ n }) =>
    ["-A FORWARD -m state --state ESTABLISHED,RELATED -j ACCEPT", "-A FORWARD -o east -j ACCEPT", "-P FORWARD DROP"]
      .map((rule) => inNamespace(`r${n}`, `iptables ${rule}`))
      .join("; "),
  ({ to }) => inNamespace(to.name, "iptables -A INPUT -p tcp --syn -j REJECT --reject-with tcp-reset"),
  ({ n }) => inNamespace(`r${n + 1}`, "sysctl -qw net.ipv4.ip_forward=0"),
  ({ n }) => inNamespace(`r${n}`, "sysctl -qw net.ipv4.conf.east.forwarding=0"),
  ({ to }) => inNamespace(to.name, "sysctl -qw net.ipv4.ip_default_ttl=30"),
  ({ n }) => `ip -n r${n} route del 10.${n + 1}.0.0/24`,
  ({ n, to }) => `ip -n r${n} route add unreachable ${to.ip}`,
  ({ n, from }) => `ip -n r${n} route add blackhole default table 7; ip -n r${n} rule add from ${from.ip} table 7`,
  ({ to }) => `ip -n r${to.router} link set to-${to.name} down`,
  ({ to }) => `ip -n ${to.name} route del default`,
  ({ n }) => `ip -n r${n} link set east mtu 1200; ip -n r${n + 1} link set west mtu 1200`,
  ({ n }) => `ip -n r${n + 1} link set west mtu 1200`,
];

function topology(seed: number): readonly string[] {
  const draw = generator(seed);
  const routers = upTo(2 + draw(3));
  const hosts = routers.flatMap((router) =>
    upTo(1 + draw(2)).map((index): Host => ({
      name: `h${router}${index}`,
      ip: `10.${router}.0.${10 + index}`,
      router,
    })),
  );
  const pick = (among: readonly Host[]): Host => among[draw(among.length)] ?? { name: "", ip: "", router: 0 };
  const from = pick(hosts.filter(({ router }) => router === 1));
  const to = pick(hosts.filter(({ router }) => router === routers.length));
  // Every change is used by several topologies; none is made twice in one.
  const chosen = new Set([seed % CHANGES.length, ...upTo(draw(3)).map(() => draw(CHANGES.length))]);
  const changes = [...chosen].flatMap((index) => CHANGES[index]?.({ n: 1 + draw(routers.length - 1), from, to }) ?? []);
  const sources = [from.ip, ...routers.flatMap((n) => [`10.0.${n}.1`, `10.${n}.0.1`])];
  const counting = [
    ...sources.map((ip) =>
      inNamespace(to.name, `iptables -t mangle -A INPUT -s ${ip} -p icmp --icmp-type echo-request`),
    ),
    ...["echo-request", "echo-reply"].map((type) =>
      inNamespace("r1", `iptables -t mangle -A FORWARD -p icmp --icmp-type ${type}`),
    ),
  ];
  // The pause keeps Linux from rate-limiting its ICMP errors, which the engine does not simulate.
  const ping = (name: string, args: string): string =>
    `sleep 3; ${inNamespace(name, `ping -c 1 -W 1 ${args}`)} 2>&1 | grep -iE 'from|connect'`;
  const counters = (name: string): string =>
    `${inNamespace(name, "iptables -t mangle -S -v")} | grep -e '^-A' | grep -v ' -c 0 0'`;
  return [
    `=== topology ${seed}`,
    ...wiring(routers, hosts),
    ...changes,
    counting.join("; "),
    ping(from.name, to.ip),
    ping(to.name, from.ip),
    ping(from.name, "10.99.0.1"),
    ping(pick(hosts).name, pick(hosts).ip),
    ping(from.name, `-t ${1 + draw(routers.length + 1)} ${to.ip}`),
    `${inNamespace(to.name, "nc -lk -p 80")} < /dev/null & sleep 0.2; ${inNamespace(from.name, `nc -z -w 1 ${to.ip} 80`)} 2> /dev/null; echo $?; kill $!`,
    ping(from.name, `-M do -s 1400 ${to.ip}`),
    counters(to.name),
    counters("r1"),
  ];
}

process.stdout.write(`${upTo(COUNT).flatMap(topology).join("\n")}\n`);

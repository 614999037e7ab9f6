import { advance, boot, exec, viewFacts, workers, type World } from "@workbook/engine";
import { expect, test } from "vitest";
import { focusOn } from "./focus.ts";
import { type HostMap, layOutHost } from "./map-layout.ts";
import { hasPath, stationsOf } from "./path.ts";
import { queryOf } from "./queries.ts";
import { withRoles } from "./roles.ts";
import { failureIn, type PacketStep, stepsOf, titleOf } from "./steps.ts";

function after(world: World, ...lines: readonly string[]): World {
  return lines.reduce((next, line) => exec(next, line).world, world);
}

/** The steps of the last exchange. Each must also have its place on the map, and on the path of its packet. */
function follow(world: World, line: string): readonly PacketStep[] {
  const given = viewFacts.network(after(world, line), world.simulation.trace?.line.id);
  const exchange = given.exchanges.at(-1);
  const view = withRoles(given, exchange);
  if (exchange === undefined) throw new Error(`${line} sent no packet`);
  const steps = stepsOf(view, exchange, "path");
  const cards = focusOn(view, exchange, 2).flatMap((host) => layOutHost(host).cards);
  expect(steps.filter(({ to }) => !cards.some(({ places }) => places.includes(to)))).toEqual([]);
  const isOnPath = ({ packet, hop }: PacketStep) =>
    stationsOf(view, exchange, packet).some(({ stops }) => stops.some(({ hops }) => hops.includes(hop)));
  if (hasPath(exchange)) expect(steps.filter((step) => !isOnPath(step))).toEqual([]);
  return steps;
}

function run(name: string, node: string, image: string): string {
  return `kubectl run ${name} --overrides='{"spec":{"nodeName":"${node}"}}' --image=${image}`;
}

const empty = boot(workers(2), { seed: 7 });
const pods = advance(
  after(
    empty,
    run("client", "worker-1", "busybox:1.37 -- sleep 9999"),
    run("web", "worker-2", "nginx:1.27"),
    "kubectl expose pod web --port 80 --cluster-ip 10.96.0.50",
  ),
  { for: 20_000 },
);

test("a connection to a Service is rewritten by a rule, and its reply by conntrack", () => {
  const steps = follow(pods, "kubectl exec client -- wget -qO- http://10.96.0.50");
  const [there, back] = steps.filter(({ kind }) => kind === "rewrite");
  expect([there?.title, there?.before.destination, there?.after.destination]).toEqual([
    "DNAT",
    "10.96.0.50:80",
    "10.244.1.2:80",
  ]);
  expect(there?.hop.match).toContain("--to-destination 10.244.1.2:80");
  expect(there?.hop.conntrack?.reply).toMatch(/^10\.244\.1\.2:80 → 10\.244\.0\.2:\d+$/);
  expect([back?.title, back?.packetName, back?.after.source]).toEqual([
    "NAT by conntrack",
    "TCP SYN-ACK",
    "10.96.0.50:80",
  ]);
  expect(failureIn(steps)).toBeUndefined();
});

const FETCH = "kubectl exec client -- wget -qO- http://web.default";

function lookUp(world: World): readonly string[] {
  const { exchanges } = viewFacts.network(after(world, FETCH), world.simulation.trace?.line.id);
  return exchanges.map((one) => `${titleOf(one)}: ${queryOf(one)?.result ?? "-"}`);
}

test("each query of a lookup shows its real response, with or without a capture", () => {
  const expected = [
    "DNS A web.default.default.svc.cluster.local: NXDOMAIN",
    "DNS A web.default.svc.cluster.local: 10.96.0.50",
    "TCP to 10.96.0.50:80: -",
  ];
  expect(lookUp(pods)).toEqual(expected);
  expect(lookUp(after(pods, "ssh worker-1 tcpdump -ni cni0 &", "sleep 1"))).toEqual(expected);
});

test("a drop has its place and its reason", () => {
  const broken = after(pods, "ssh worker-2 sysctl -w net.ipv4.ip_forward=0");
  const failure = failureIn(follow(broken, "kubectl exec client -- ping -c 1 -W 1 10.244.1.2"));
  expect(failure?.to).toBe("worker-2");
  expect(failure?.text).toContain("IP forwarding is off");
});

test("the four messages of DHCP are one exchange, and so are a multicast and its replies", () => {
  const host = (name: string): string =>
    `ip netns add ${name}; ip -n lan link add to-${name} type veth peer name eth0 netns ${name}; ip -n lan link set to-${name} master br0 up; ip -n ${name} link set eth0 up`;
  const link = after(
    empty,
    `ssh worker-1 'ip netns add lan; ip -n lan link add br0 type bridge; ip -n lan link set br0 up; ${["s", "a", "b"].map(host).join("; ")}'`,
    "ssh worker-1 'ip -n s addr add 10.7.0.1/24 dev eth0; ip netns exec s dnsmasq -p0 -F 10.7.0.9,10.7.0.9'",
    "ssh worker-1 ip netns exec s sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0",
  );
  const ask = (name: string): string => `ssh worker-1 ip netns exec ${name} dhcpcd -1 eth0`;
  const messages = follow(link, ask("a")).filter(({ matchLabel }) => matchLabel === "DHCP message");
  expect(messages.map(({ hop }) => hop.match).join()).toBe(
    "DHCPDISCOVER,DHCPOFFER 10.7.0.9,DHCPREQUEST,DHCPACK 10.7.0.9",
  );
  const leased = after(link, ask("a"));
  expect(failureIn(follow(leased, ask("b")))?.text).toContain("has no address to offer");
  const steps = follow(leased, "ssh worker-1 ip netns exec a ping -c 1 224.0.0.1");
  expect(failureIn(steps)).toBeUndefined();
  expect(steps.filter(({ kind }) => kind === "deliver").map(({ to }) => to)).toEqual(["worker-1/s", "worker-1/a"]);
});

test("a VPC names the address that it refuses", () => {
  const vpc = after(
    boot({ ...workers(2), underlay: "vpc" }, { seed: 7 }),
    "ssh worker-1 ip addr add 192.168.64.9/24 dev eth0",
  );
  const failure = failureIn(follow(vpc, "ssh worker-1 ping -c 1 -I 192.168.64.9 192.168.64.4"));
  expect([failure?.text, failure?.hop.match].join()).toMatch(/The VPC drops.*192\.168\.64\.9 is not assigned/);
});

test("a packet in a tunnel stays the same packet", () => {
  const end = (node: number, other: number): string =>
    `ssh worker-${node} 'ip link add vx0 type vxlan id 1 local 192.168.64.${node + 2} dstport 4789; ip addr add 10.9.0.${node}/24 dev vx0; ip link set vx0 up; ` +
    `bridge fdb append 00:00:00:00:00:00 dev vx0 dst 192.168.64.${other + 2}'`;
  const steps = follow(after(empty, end(1, 2), end(2, 1)), "ssh worker-1 ping -c 1 10.9.0.2");
  const request = steps.filter(({ packet, kind }) => packet === 0 && kind !== "move");
  expect(request.map(({ title }) => title)).toEqual(["Encapsulation", "Decapsulation", "Delivered"]);
  expect(request[0]?.after).toMatchObject({ destination: "192.168.64.4:4789", inner: { destination: "10.9.0.2" } });
});

test.each([
  ["-m", ["DNAT", "Delivered", "SNAT", "Delivered"]],
  ["-g", ["IPVS", "Delivered", "Delivered"]],
  ["-i", ["IPVS", "Encapsulation", "Decapsulation", "Delivered", "Delivered"]],
])("a handshake through LVS with %s is explained", (mode, titles) => {
  const commands = [
    "ip netns add lb; ip netns add web; ip -n web link set lo up",
    "ip link add v0 type veth peer name eth0 netns lb; ip -n lb link add eth1 type veth peer name eth0 netns web",
    "ip link add v1 type veth peer name eth1 netns web; ip link set v1 up; ip -n web link set eth1 up",
    "ip addr add 10.1.0.1/24 dev v0; ip link set v0 up; ip addr add 10.3.0.1/24 dev v1; ip -n web addr add 10.3.0.2/24 dev eth1",
    "ip -n lb addr add 10.1.0.9/24 dev eth0; ip -n lb addr add 10.2.0.1/24 dev eth1; ip -n web addr add 10.2.0.2/24 dev eth0",
    "ip -n lb link set eth0 up; ip -n lb link set eth1 up; ip -n web link set eth0 up",
    `ip -n web route add default via ${mode === "-m" ? "10.2.0.1" : "10.3.0.1"}; ip -n web addr add 10.1.0.9/32 dev lo`,
    "ip -n web link add tun0 type ipip local 10.2.0.2; ip -n web link set tun0 up",
    `ip netns exec lb ipvsadm -A -t 10.1.0.9:80 -s rr; ip netns exec lb ipvsadm -a -t 10.1.0.9:80 -r 10.2.0.2 ${mode}`,
    "ip netns exec web nc -lk 80 &",
  ];
  const steps = follow(after(empty, `ssh worker-1 '${commands.join("; ")}'`), "ssh worker-1 nc -z 10.1.0.9 80");
  const shown = steps.filter(({ kind, title }) => kind !== "move" || title === "IPVS").map(({ title }) => title);
  expect(shown.slice(0, titles.length)).toEqual(titles);
  expect(steps.some(({ text }) => text.includes("lb looks up 10.2.0.2"))).toBe(true);
});

test("the host beside the nodes is named after its part in the exchange", () => {
  const exposed = advance(after(pods, "kubectl create service nodeport web2 --tcp=80 --node-port=30080"), {
    for: 3000,
  });
  expect(follow(exposed, "curl -m 1 192.168.64.3:30080")[0]?.text).toMatch(/^Your machine sends/);
  const texts = (line: string): string =>
    follow(pods, line)
      .map(({ text }) => text)
      .join(" ");
  expect(texts("kubectl exec client -- nslookup web.default.svc.cluster.local.")).toContain("DNS server");
  expect(texts("kubectl exec client -- ping -c 1 -W 1 198.51.100.7")).toContain("gateway");
});

function crossingsIn({ cards, edges }: HostMap): readonly string[] {
  return edges.flatMap(({ from, to, points }) =>
    points.slice(1).flatMap((end, index) => {
      const x = (end.x + points[index].x) / 2;
      const y = (end.y + points[index].y) / 2;
      return cards
        .filter(
          (card) =>
            card.id !== from &&
            card.id !== to &&
            x > card.x &&
            x < card.x + card.width &&
            y > card.y &&
            y < card.y + card.height,
        )
        .map(({ id }) => `${from} to ${to} passes ${id}`);
    }),
  );
}

function mapOf(world: World): HostMap {
  return layOutHost(focusOn(viewFacts.network(world), undefined, 3)[0]);
}

test("the path has only what the packet touches, with the Service's address before the DNAT and the missed Pod after a drop", () => {
  const pathOf = (world: World) => {
    const view = viewFacts.network(
      after(world, "kubectl exec client -- wget -T 1 -qO- 10.96.0.50"),
      world.simulation.trace?.line.id,
    );
    return stationsOf(view, view.exchanges[0], 0).map(
      ({ namespace, headers }) => `${namespace?.name} ${headers?.destination}`,
    );
  };
  const start = ["client 10.96.0.50:80", "worker-1 10.244.1.2:80", "worker-2 10.244.1.2:80"];
  expect(pathOf(pods)).toEqual([...start, "web 10.244.1.2:80"]);
  expect(pathOf(after(pods, "ssh worker-2 sysctl -w net.ipv4.ip_forward=0"))).toEqual([...start, "web undefined"]);
});

/** A bridge with one port, a bridge with none, and namespaces whose veth pairs end in the host's own stack. */
function withRoutedNamespaces(count: number): World {
  const lines = Array.from({ length: count }, (_, n) => [
    `ip netns add n${n}`,
    `ip link add v${n} type veth peer name eth0 netns n${n}`,
    `ip addr add 10.9.${n}.1/24 dev v${n}`,
    `ip link set v${n} up`,
    `ip -n n${n} addr add 10.9.${n}.2/24 dev eth0`,
    `ip -n n${n} link set eth0 up`,
    `ip -n n${n} route add default via 10.9.${n}.1`,
  ]);
  return after(pods, `ssh worker-1 'ip link add idle0 type bridge; ${lines.flat().join("; ")}'`);
}

test.each([1, 2, 5])(
  "with %i routed namespaces the map has them all, and no line passes behind another box",
  (count) => {
    const world = withRoutedNamespaces(count);
    expect(follow(world, "ssh worker-1 ip netns exec n0 ping -c 1 -W 1 10.244.1.2").length).toBeGreaterThan(3);
    expect(mapOf(world).cards.filter(({ kind }) => kind === "named")).toHaveLength(count);
    expect(crossingsIn(mapOf(world))).toEqual([]);
  },
);

test("the neighbors of a router are side by side, so that the map fits a low pane", () => {
  const hosts = ["a", "b"].map((name) => `ip -n r link add to-${name} type veth peer name eth0 netns ${name}`);
  const world = after(empty, `ssh worker-1 'ip netns add a; ip netns add b; ip netns add r; ${hosts.join("; ")}'`);
  const topOf = (name: string) => mapOf(world).cards.find(({ title }) => title === `netns ${name}`)!.y;
  expect(topOf("a")).toBe(topOf("b"));
});

test("a namespace that serves as a switch has its neighbours beside its ports", () => {
  const hosts = ["a", "b", "c"].map(
    (name) =>
      `ip netns add ${name}; ip -n lan link add to-${name} type veth peer name eth0 netns ${name}; ip -n lan link set to-${name} master br0`,
  );
  const world = after(
    empty,
    `ssh worker-1 'ip netns add lan; ip -n lan link add br0 type bridge; ${hosts.join("; ")}'`,
  );
  const layout = mapOf(world);
  expect(
    layout.edges
      .filter(({ label }) => label !== "")
      .map(({ label }) => label)
      .toSorted(),
  ).toEqual(["to-a DOWN", "to-b DOWN", "to-c DOWN"]);
  expect(crossingsIn(layout)).toEqual([]);
  expect(layout.width).toBeLessThanOrEqual(330);
});

test("a load balancer is drawn on the same network as the node that it forwards to", () => {
  const cloud = boot({ ...workers(1), loadBalancers: ["203.0.113.10"] }, { seed: 7 });
  const expose = "kubectl expose pod web --port=80 --type=LoadBalancer";
  const world = after(cloud, run("web", "worker-1", "nginx:1.27"), expose, "sleep 20");
  expect(follow(world, "curl -s 203.0.113.10").length).toBeGreaterThan(0);
});

test("a refused connection fails where it is refused, and no step is a success", () => {
  const steps = follow(pods, "kubectl exec client -- wget -qO- http://127.0.0.1");
  expect(failureIn(steps)).toMatchObject({ title: "Refused", packetName: "TCP SYN" });
  expect(steps.filter(({ kind }) => kind === "deliver")).toEqual([]);
});

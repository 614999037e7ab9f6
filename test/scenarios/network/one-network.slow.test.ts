// A random fault in a link, a route, a rule or a sysctl affects all kinds of traffic on its path alike, in every proxy mode, whatever was observed before.
import { advance, boot, exec, inject, kubeadmCluster, trace, trafficOf, type World } from "@workbook/engine";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";

const overrides = (spec: object): string => `--overrides='${JSON.stringify({ spec })}'`;

const WEB = { name: "web", image: "nginx:1.27", readinessProbe: { httpGet: { path: "/", port: 80 }, periodSeconds: 1, failureThreshold: 1 } };

/** A client on worker-1; the web server and the only name server are on worker-2. The Service keeps its endpoint when the probe fails. */
const SET_UP: readonly string[] = [
  `kubectl -n kube-system patch deployment coredns -p '{"spec":{"replicas":1,"template":{"spec":{"nodeName":"worker-2"}}}}'`,
  `kubectl run client --image=busybox:1.36 ${overrides({ nodeName: "worker-1" })} -- sleep 36000`,
  `kubectl run web --image=nginx:1.27 ${overrides({ nodeName: "worker-2", containers: [WEB] })}`,
  `kubectl expose pod web --port=80 ${overrides({ publishNotReadyAddresses: true })}`,
  "sleep 45",
];

const SERVERS = "10.244.2.0/24";

/** None of these distinguishes protocols, or the Pods of worker-2. */
const FAULTS: readonly string[] = [
  ...["worker-1", "worker-2"].flatMap((node) =>
    [
      "ip link set eth0 down",
      "ip link set cni0 down",
      "ip address flush dev cni0",
      "sysctl -w net.ipv4.ip_forward=0",
      "sysctl -w net.ipv4.conf.eth0.forwarding=0",
      "sysctl -w net.ipv4.conf.all.rp_filter=1",
      "iptables -I FORWARD -j DROP",
      "iptables -P FORWARD DROP; iptables -F FORWARD",
      `iptables -I FORWARD -s ${SERVERS} -j DROP`,
      `iptables -I INPUT -s ${SERVERS} -j DROP`,
      `iptables -t mangle -I POSTROUTING -d ${SERVERS} -j DROP`,
      `iptables -t raw -I PREROUTING -s ${SERVERS} -j DROP`,
      `ip route del ${SERVERS}`,
      `ip route add blackhole ${SERVERS} table 9; ip rule add to ${SERVERS} table 9`,
      "iptables -I FORWARD -p tcp --dport 9999 -j DROP",
    ].map((line) => `ssh ${node} '${line}'`),
  ),
  "ssh worker-2 ip route del 10.244.1.0/24",
  `ssh worker-1 ip route replace ${SERVERS} via 192.168.64.2`,
  `ssh worker-1 ip route replace ${SERVERS} via 192.168.64.77`,
];

function printed(world: World, line: string): string {
  return exec(world, line).stdout.trim();
}

function flowPasses(world: World): boolean {
  const client = { name: "load", node: "worker-1", to: { service: "web" }, ratePerSecond: 10, exchange: { kind: "http", port: 80, path: "/" } } as const;
  const { requests = 0, failed = 0 } = trafficOf(advance(inject(world, { kind: "traffic", client }), { for: 2000 }), "load") ?? {};
  expect([0, requests]).toContain(failed);
  return requests > 0 && failed === 0;
}

describe.each(["iptables", "ipvs", "nftables"])("in %s mode", (mode) => {
  const switched = [
    `kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/mode: ""/mode: ${mode}/' | kubectl apply -f -`,
    "kubectl -n kube-system rollout restart daemonset kube-proxy",
  ];
  const healthy = [...switched, ...SET_UP].reduce((world, line) => exec(world, line).world, boot(kubeadmCluster(3), { seed: 3 }));
  const pod = printed(healthy, "kubectl get pod web -o jsonpath='{.status.podIP}'");
  const service = printed(healthy, "kubectl get service web -o jsonpath='{.spec.clusterIP}'");
  // ssh works when the kubelet cannot be reached.
  const inClient = `ssh worker-1 ip netns exec ${printed(healthy, "ssh worker-1 ip netns list").split(" ")[0]}`;
  const ping = `ping -c 1 -W 1 ${pod}`;

  /** For the Pod, its node and the server's node: whether each kind of traffic gets through. */
  function outcomes(world: World): readonly (readonly boolean[])[] {
    const passes = (line: string): boolean => exec(world, line).exitCode === 0;
    const tools = [ping, `curl -sm 1 ${pod}`, `curl -sm 1 ${service}`, "dig +short @10.96.0.10 web.default.svc.cluster.local"];
    // A node that is cut off cannot report its probes, so the result is read where the kubelet keeps it: in the trace.
    const later = advance(world, { for: 3000 });
    const isProbed = !probeFailedSince(healthy, later);
    return [
      tools.map((tool) => passes(`${inClient} ${tool}`)),
      [...tools.map((tool) => passes(`ssh worker-1 ${tool}`)), flowPasses(world)],
      [passes(`ssh worker-2 ${ping}`), passes(`ssh worker-2 curl -sm 1 ${pod}`), isProbed],
    ];
  }

  test("everything gets through a healthy network", () => {
    const tool = { iptables: "iptables -t nat -S", ipvs: "ipvsadm -Ln", nftables: "nft list ruleset" }[mode];
    expect(printed(healthy, `ssh worker-1 ${tool}`)).toContain(service);
    expect(outcomes(healthy).flat()).not.toContain(false);
  });

  test("all traffic on a path agrees after a fault", async () => {
    const seen = new Set<boolean>();
    const property = fc.property(fc.constantFrom(...FAULTS), fc.boolean(), (fault, isWarm) => {
      const look = (world: World): World => exec(world, `${inClient} ${ping}; ssh worker-1 curl -sm 1 ${service}`).world;
      const broken = exec(isWarm ? look(healthy) : healthy, fault);
      expect(broken.stderr).toBe("");
      const first = outcomes(broken.world);
      for (const group of first) expect(group).toEqual(group.map(() => group[0]));
      expect(outcomes(look(broken.world))).toEqual(first);
      for (const one of first.flat()) seen.add(one);
    });
    await fc.assert(property, { numRuns: Number(process.env["NETWORK_FAULTS"] ?? 6) });
    expect(seen.has(false)).toBe(true);
  });
});

function probeFailedSince(before: World, after: World): boolean {
  const since = before.simulation.trace?.line.id ?? 0;
  return trace(after, since).some(({ reason, object }) => reason === "ProbeResultChanged" && object?.name === "web");
}

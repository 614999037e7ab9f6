import type { World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { printedBy } from "../../../authoring/small-world.ts";

export const code: LabCode = {
  checks: {
    addresses: atTheEnd(checkAddresses),
    ping: atTheEnd(({ world }) => (pingSucceeds(world) ? undefined : failed("ping"))),
    bridge: atTheEnd(({ world }) => (isBridged(world) ? undefined : failed("bridge"))),
    ports: atTheEnd(checkPortsHaveNoAddress),
    learned: atTheEnd(({ world }) => (hasLearnedBothMacs(world) ? undefined : failed("learned"))),
  },
  diagnoses: [
    {
      reason: "ping/one-end-down",
      checks: ["ping"],
      misconception: "pod-to-pod-same-node/one-end-is-enough",
      fits: ({ world }) => /LOWERLAYERDOWN|state DOWN/.test(listLinks(world)),
    },
    { reason: "ping/unplugged", checks: ["ping"], fits: ({ world }) => portsIn(world).length < 2 },
    { reason: "bridge/one-cable", checks: ["bridge"], fits: ({ world }) => pingSucceeds(world) },
  ],
};

function failed(reason: string, facts: Failure["facts"] = {}): Failure {
  return { kind: "failed", reason, facts };
}

function outputOnNode(world: World, command: string): string {
  return printedBy(world, `ssh worker-1 '${command}'`);
}

function checkAddresses({ world }: Evidence): Failure | undefined {
  const missing = [
    ["pod1", "10.1.0.2/24"],
    ["pod2", "10.1.0.3/24"],
  ].find(([pod = "", address = ""]) => !outputOnNode(world, `ip -n ${pod} addr`).includes(`inet ${address} `));
  if (missing === undefined) return undefined;
  const [pod = "", address = ""] = missing;
  const found = outputOnNode(world, `ip -n ${pod} addr`).match(/10\.1\.0\.\d+\/32/)?.[0];
  return found === undefined
    ? failed("addresses", { pod, address })
    : failed("addresses/alone", { pod, address, found });
}

function pingSucceeds(world: World): boolean {
  return exec(world, "ssh worker-1 ip netns exec pod1 ping -c 1 -W 1 10.1.0.3").exitCode === 0;
}

/** Ports of bridges whose other ends are in the two Pods. */
function portsIn(world: World): readonly string[] {
  const ports = outputOnNode(world, "ip link show type veth").split(/\n(?=\d+: )/);
  return ports.filter((text) => / master /.test(text) && /link-netns pod[12]\b/.test(text));
}

/** Both namespaces have a port on one bridge, and the ping depends on that bridge. */
function isBridged(world: World): boolean {
  const bridgesOf = (pod: string): readonly string[] =>
    portsIn(world).flatMap((text) =>
      text.includes(`link-netns ${pod}`) ? (/ master (\S+)/.exec(text)?.[1] ?? []) : [],
    );
  const bridge = bridgesOf("pod1").find((name) => bridgesOf("pod2").includes(name));
  return bridge !== undefined && !pingSucceeds(exec(world, `ssh worker-1 ip link del ${bridge}`).world);
}

function listLinks(world: World): string {
  return outputOnNode(
    world,
    "ip link show type veth; ip link show type bridge; ip -n pod1 link show type veth; ip -n pod2 link show type veth",
  );
}

/** The node's end of a veth pair is a bridge port, so it should have no IP address. */
function checkPortsHaveNoAddress({ world }: Evidence): Failure | undefined {
  const ends = outputOnNode(world, "ip -br addr show type veth").split("\n");
  const wrong = ends.find((line) => /\d+\.\d+\.\d+\.\d+/.test(line));
  if (wrong !== undefined) return failed("ports", { device: wrong.split("@")[0] });
  return ends.some((line) => line !== "") ? undefined : failed("ports/none");
}

/** The bridge learns the MAC addresses behind its ports only once the learner has sent traffic. */
function hasLearnedBothMacs(world: World): boolean {
  const rows = outputOnNode(world, "bridge fdb show").split("\n");
  return rows.filter((row) => / master \S+ $/.test(row)).length >= 2;
}

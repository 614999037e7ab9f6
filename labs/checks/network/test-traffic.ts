// Traffic that a check sends in a fork of the learner's cluster, and the hosts that its packets visit.
import type { World } from "@workbook/engine";
import { fork } from "../fork.ts";
import type { Condition } from "../goals.ts";
import { packetsIn, type TracedTcpPacket } from "./tcp-packets.ts";
import { type Fact, phrase } from "../../model/phrase.ts";

/** The output and the packets of one command. */
export interface TrafficResult {
  readonly command: string;
  readonly text: string;
  readonly isSuccess: boolean;
  readonly packets: readonly TracedTcpPacket[];
  /** The first packet of each connection, where it was delivered. Behind a proxy, the last one is at the backend. */
  readonly arrivals: readonly TracedTcpPacket[];
}

export type TrafficCheck = (results: readonly TrafficResult[]) => Fact | undefined;

/** Makes conditions about the same commands, which run once for each world after those of `prepare`. */
export function trafficOf(
  commands: readonly string[],
  prepare: readonly string[] = [],
): (reason: string, find: TrafficCheck) => Condition {
  const steps = prepare.map((command) => ({ command }));
  return (reason, find) => ({ reason, inWorld: (world) => find(send(fork(world, steps).world, commands)) });
}

/** Runs the commands one after another in a fork. */
export function send(start: World, commands: readonly string[]): readonly TrafficResult[] {
  let world = start;
  return commands.map((command) => {
    const { world: next, lines, outputs } = fork(world, [command]);
    world = next;
    const { stdout = "", stderr = "", exitCode } = outputs[0] ?? {};
    const packets = packetsIn(lines);
    const arrivals = packets.filter(({ step, flags, device }) => step === "process" && flags === "S" && device !== "");
    return { command, text: `${stdout}${stderr}`.trim(), isSuccess: exitCode === 0, packets, arrivals };
  });
}

export function times(count: number, command: string): readonly string[] {
  return Array.from({ length: count }, () => command);
}

/** A request that fails on an HTTP error, and after three seconds. */
export function curl(url: string, ...headers: readonly string[]): string {
  return ["curl -fsS -m 3", ...headers.map((header) => `-H '${header}'`), `'${url}'`].join(" ");
}

export function allSucceed(results: readonly TrafficResult[]): Fact | undefined {
  const failed = results.filter(({ isSuccess }) => !isSuccess);
  return (
    failed[0] &&
    phrase("some-failed", {
      failed: failed.length,
      total: results.length,
      error: failed[0].text.split("\n")[0] || phrase("empty-output"),
    })
  );
}

/** The Pod or host that a command's last connection reached. */
export function backendOf({ arrivals }: TrafficResult): string {
  return arrivals.at(-1)?.at ?? "";
}

/** How a message names a backend. */
export function backendName(backend: string): Fact {
  return backend || phrase("no-server");
}

/**
 * Requires that all commands succeed and reach only the expected backends. A number is an exact count of commands, and
 * `some` means at least one.
 */
export function reach(expected: Readonly<Record<string, number | "some">>): TrafficCheck {
  return (results) => {
    const reached = results.map(backendOf);
    const count = (name: string): number => reached.filter((backend) => backend === name).length;
    const names = [...new Set([...Object.keys(expected), ...reached])];
    const isRight = names.every((name) =>
      expected[name] === "some" ? count(name) > 0 : expected[name] === count(name),
    );
    return (
      allSucceed(results) ??
      (isRight ? undefined : names.map((name) => phrase("count-at", { count: count(name), name: backendName(name) })))
    );
  };
}

/**
 * Requires that each command reaches the backend in the row with the same index. Messages refer to a command by its
 * label.
 */
export function reachInOrder(rows: readonly (readonly [label: string, backend: string])[]): TrafficCheck {
  return (results) =>
    rows.flatMap(([label, backend], index) => {
      const result = results[index];
      if (result === undefined || (result.isSuccess && backendOf(result) === backend)) return [];
      return [
        result.isSuccess
          ? phrase("request-reached", { request: label, backend: backendName(backendOf(result)) })
          : phrase("request-failed", { request: label, error: result.text }),
      ];
    })[0];
}

/** Returns the command line that simulates an external client with this address, as a network namespace on a node. */
export function externalClientCommand(name: string, address: string, node = "worker-1"): string {
  const steps = [
    `ip netns add ${name}`,
    `ip link add to-${name} type veth peer name eth0 netns ${name}`,
    `ip addr add 169.254.9.1/32 dev to-${name}`,
    `ip link set to-${name} up`,
    `ip route replace ${address} dev to-${name}`,
    `ip -n ${name} addr add ${address}/32 dev eth0`,
    `ip -n ${name} link set eth0 up`,
    `ip -n ${name} route add default via 169.254.9.1 dev eth0 onlink`,
  ];
  return `ssh ${node} '${steps.join("; ")}'`;
}

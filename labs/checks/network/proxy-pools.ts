// Conditions on the servers that nginx or HAProxy has read from its configuration. A sample of requests cannot tell 10:9 from 1:1, or find the worst moment for a failure.
import { objectsIn, proxyPools, type World } from "@workbook/engine";
import { firstOf } from "./connections.ts";
import { type Condition, valuesAt } from "../goals.ts";
import { type Fact, phrase } from "../../model/phrase.ts";

type Peer = ReturnType<typeof proxyPools>[number]["peers"][number];
type Shares = Readonly<Record<string, number>>;

/**
 * Adds up the weights by name. Returns undefined if they have the expected proportions, and otherwise describes them.
 */
export function wrongShares(weights: readonly (readonly [string, number])[], expected: Shares): Fact | undefined {
  const names = [...new Set([...Object.keys(expected), ...weights.map(([name]) => name)])];
  const sums = names.map((name) => weights.reduce((sum, [server, weight]) => sum + (server === name ? weight : 0), 0));
  const [firstSum = 0] = sums;
  const [firstShare = 0] = Object.values(expected);
  const isRight =
    firstSum > 0 && names.every((name, index) => (sums[index] ?? 0) * firstShare === (expected[name] ?? 0) * firstSum);
  return isRight
    ? undefined
    : phrase("weights", {
        weights: names.map((name, index) => phrase("weight-of", { weight: sums[index] ?? 0, name })),
      });
}

/**
 * Returns the active servers of each pool that includes one of these Services, Pods or addresses. Each server gets the
 * name that matched.
 */
function poolsWith(world: World, names: readonly string[]): readonly (readonly Peer[])[] {
  const owners = [...objectsIn(world, { plural: "services" }), ...objectsIn(world, { plural: "pods" })].filter(
    ({ metadata }) => names.includes(metadata.name),
  );
  const nameOf = (ip: string): string =>
    owners.find((owner) => [...valuesAt(owner, "spec.clusterIP"), ...valuesAt(owner, "status.podIP")].includes(ip))
      ?.metadata.name ?? ip;
  return proxyPools(world)
    .map(({ peers }) => peers.filter(({ isBackup, weight }) => !isBackup && weight > 0))
    .map((peers) => peers.map((peer) => ({ ...peer, name: nameOf(peer.ip) })))
    .filter((peers) => peers.some(({ name }) => names.includes(name)));
}

/** Every pool with one of these servers has exactly these shares. */
export function hasShares(reason: string, expected: Shares): Condition {
  const inWorld = (world: World): Fact | undefined =>
    firstOf(poolsWith(world, Object.keys(expected)), (peers) =>
      wrongShares(
        peers.map(({ name, weight }) => [name, weight]),
        expected,
      ),
    );
  return { reason, inWorld };
}

/** The health checks of these servers notice a failure and a recovery in time, even just after a check. */
export function noticesWithin(reason: string, names: readonly string[], seconds: number): Condition {
  const inWorld = (world: World): Fact | undefined =>
    firstOf(poolsWith(world, names).flat(), ({ name, check }) => {
      if (check === undefined) return phrase("no-health-check", { name });
      const failureMillis = check.intervalMillis + (check.fall - 1) * check.fastMillis;
      const recoveryMillis = check.downMillis + (check.rise - 1) * check.fastMillis;
      const worst = Math.max(failureMillis, recoveryMillis) / 1000;
      if (worst <= seconds) return undefined;
      return failureMillis >= recoveryMillis
        ? phrase("slow-failure", { seconds: worst, name })
        : phrase("slow-recovery", { seconds: worst, name });
    });
  return { reason, inWorld };
}

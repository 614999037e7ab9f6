import { farPod } from "../../../checks/network/network-pods.ts";
import { firstOf, type ConnectionTrial, trialsAfter } from "../../../checks/network/connections.ts";
import { goal } from "../../../checks/goals.ts";
import { podAt } from "../../../authoring/small-world.ts";
import { everyFlow, podRangeOf } from "../../../checks/network/flows.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

const VIP = "10.200.0.20";

/** The share of each Pod, in percent. */
const SHARES = { large: 50, medium: 30, small: 20 };

/**
 * The check connects until each Pod has responded. A correct solution hits the upper limit less than once in a billion
 * runs.
 */
const CONNECTIONS = { least: 8, most: 100 };

const trial = trialsAfter(farPod("worker-1", "10.244.0"));

/**
 * Returns the percentage of connections that the chain SHOP sends to each address. It is computed from the rules,
 * because a sample would need thousands of connections to distinguish 30% from 25%.
 */
function sharesIn({ run }: ConnectionTrial): ReadonlyMap<string, number> {
  const rules = run("ssh worker-1 iptables -t nat -S").split("\n");
  const shares = new Map<string, number>();
  // Distributes the share that arrives at a chain, and returns the part that no rule takes.
  const walk = (chain: string, arriving: number): number =>
    rules
      .filter((rule) => rule.startsWith(`-A ${chain} `))
      .reduce((remaining, rule) => {
        const [, negation, mode, value = "1"] = /(! )?--(probability|every) (\S+)/.exec(rule) ?? [];
        const probability = mode === "every" ? 1 / Number(value) : Number(value);
        const taken = remaining * (negation === undefined ? probability : 1 - probability);
        const ip = /--to-destination ([\d.]+)/.exec(rule)?.[1];
        if (ip === undefined) return remaining - taken + walk(/ -j (\S+)/.exec(rule)?.[1] ?? "", taken);
        shares.set(ip, (shares.get(ip) ?? 0) + taken);
        return remaining - taken;
      }, arriving);
  walk("SHOP", 100);
  return shares;
}

export const code: LabCode = {
  checks: {
    responds: goal(
      trial("responds", (network) => {
        const missing = new Set(Object.keys(SHARES));
        for (let count = 0; count < CONNECTIONS.most && (count < CONNECTIONS.least || missing.size > 0); count++) {
          const name = network.fetch("worker-1:far", VIP);
          if (name === "") return phrase("failed");
          missing.delete(name);
        }
        const taken = [...sharesIn(network).values()].reduce((sum, share) => sum + share, 0);
        if (taken < 99.99) return phrase("no-rule");
        return firstOf([...missing], (name) => phrase("silent", { name }));
      }),
      everyFlow("responds", (world) => ({
        node: "worker-1",
        from: [podRangeOf("worker-1")],
        to: [VIP],
        protocols: ["tcp"],
        port: 80,
        judge: (flow, send) => {
          const expected = Object.keys(SHARES).map((name) => `${podAt(world, name).status?.podIP ?? ""}:9376`);
          const sent = Array.from({ length: CONNECTIONS.most }, () => send(flow));
          const reached = sent.map(({ isDropped, destination, port }) => (isDropped ? "" : `${destination}:${port}`));
          if (reached.some((endpoint) => !expected.includes(endpoint))) return phrase("can-fail");
          return firstOf(expected, (endpoint) =>
            reached.includes(endpoint) ? undefined : phrase("never", { endpoint }),
          );
        },
      })),
    ),
    shares: goal(
      trial("shares", (network) => {
        const shares = sharesIn(network);
        const found = Object.entries(SHARES).map(([name, expected]) => ({
          name,
          wanted: expected,
          share: shares.get(network.addressOf(`default/${name}`)) ?? 0,
        }));
        const isRight = found.every(({ share, wanted: expected }) => Math.abs(share - expected) <= 1);
        return isRight
          ? undefined
          : found.map(({ name, share }) => phrase("share", { percent: Math.floor(share + 0.5), name }));
      }),
    ),
  },
};

import type { World } from "@workbook/engine";
import { inHost } from "../../../checks/network/node-commands.ts";
import { type Condition, goal, prints } from "../../../checks/goals.ts";
import { allPings, getsReply, hostPing, memoizeByWorld } from "../../../checks/network/pings.ts";
import { hasDefaultRoute } from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const WEB = "198.51.100.10";

const replyHops = memoizeByWorld((world) =>
  hostPing(world, "monitor", "", "224.0.0.1").hops.filter(({ kind }) => kind === "echo-reply"),
);

/** A reply that leaves the vault counts even if it is dropped on the way. */
const vaultIsSilent: Condition = {
  reason: "vault",
  inWorld: (world) =>
    replyHops(world).some(({ at, source }) => source === "10.40.0.50" && at !== "vault")
      ? phrase("vault-replies")
      : undefined,
};

/** The hosts that sent a reply which reached the monitor. */
const responders = memoizeByWorld((world) => {
  const replies = replyHops(world).filter(({ step }) => step === "process");
  const deliveredSources = replies
    .filter(({ at, decision }) => at === "monitor" && decision === "delivered")
    .map(({ source }) => source);
  return replies
    .filter(({ decision, source }) => decision === "sent" && deliveredSources.includes(source))
    .map(({ at }) => at);
});

function expectResponders(reason: string, isRight: (hosts: ReturnType<typeof responders>) => boolean): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const hosts = responders(world);
    if (isRight(hosts)) return undefined;
    return hosts.length === 0 ? phrase("no-replies") : phrase("replies", { hosts: hosts.map(String) });
  };
  return { reason, inWorld };
}

export const code: LabCode = {
  checks: {
    cameras: goal(
      prints("cameras/route", [inHost("monitor", "ip route get 224.0.0.1")], / dev eth0 /),
      expectResponders("cameras", (hosts) => hosts.includes("camera-1") && hosts.includes("camera-2")),
    ),
    vault: goal(
      expectResponders("vault", (hosts) => !hosts.includes("vault")),
      vaultIsSilent,
    ),
    unicast: goal(
      allPings(
        "unicast",
        (world) => [hostPing(world, "monitor", "vault", "10.40.0.50"), hostPing(world, "monitor", "web", WEB)],
        getsReply,
      ),
      hasDefaultRoute("unicast/default", "monitor", "10.41.0.1"),
      prints("unicast/default", [inHost("monitor", "ip route get 203.0.113.9")], /via 10\.41\.0\.1 /),
    ),
  },
};

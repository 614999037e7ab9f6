import type { World } from "@workbook/engine";
import { inHost } from "../../../checks/network/node-commands.ts";
import { type Condition, goal, prints } from "../../../checks/goals.ts";
import {
  allPings,
  getsReply,
  hostPing,
  memoizeByWorld,
  throughRouters,
  untranslated,
} from "../../../checks/network/pings.ts";
import { hasDefaultRoute, hasOnly, hostIn, customRulesOf } from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const SERVER = "172.20.9.10";

const localPings = memoizeByWorld((world) => [
  hostPing(world, "pc-2", "pc-1", "172.20.4.20"),
  hostPing(world, "pc-3", "pc-2", "172.20.6.30"),
  hostPing(world, "pc-1", "pc-3", "172.20.5.40"),
]);
const remotePings = memoizeByWorld((world) =>
  ["pc-1", "pc-2", "pc-3"].map((name) => hostPing(world, name, "server", SERVER)),
);

/** Both hosts start with two routes, no firewall rules and no proxy ARP. */
function hostUnchanged(host: string): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const netns = hostIn(world, host);
    if (Object.keys(netns?.routes ?? {}).length !== 2) return phrase("other-routes", { host });
    if (customRulesOf(netns).length > 0) return phrase("new-rule", { host });
    const isProxy = Object.entries(netns?.settings ?? {}).some(
      ([key, value]) => key.endsWith("proxy_arp") && value !== "0",
    );
    return isProxy ? phrase("proxy-arp", { host }) : undefined;
  };
  return { reason: "router", inWorld };
}

export const code: LabCode = {
  checks: {
    masks: goal(
      hasOnly("masks", "pc-1", "172.20.4.20/22"),
      hasOnly("masks", "pc-2", "172.20.6.30/22"),
      hasOnly("masks", "pc-3", "172.20.5.40/22"),
    ),
    reach: goal(
      allPings("reach", localPings, getsReply, untranslated, throughRouters(0)),
      allPings("reach", remotePings, getsReply, untranslated, throughRouters(1)),
      ...["pc-1", "pc-2", "pc-3"].map((name) => hasDefaultRoute("reach/default", name, "172.20.4.1")),
      ...["pc-1", "pc-2", "pc-3"].map((name) =>
        prints("reach/default", [inHost(name, "ip route get 198.51.100.9")], /via 172\.20\.4\.1 /),
      ),
    ),
    router: goal(
      hasOnly("router", "router", "172.20.4.1/22", "172.20.9.1/24"),
      hasOnly("router", "server", `${SERVER}/24`),
      hostUnchanged("router"),
      hostUnchanged("server"),
    ),
  },
};

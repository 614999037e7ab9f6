import type { World } from "@workbook/engine";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { hasQuorumIn, stockIn } from "../teapots.ts";

const SET_UP_STOPS = 1;

export const code: LabCode = {
  checks: {
    stopped: atTheEnd(({ world }) => requireStoppedLeader(world)),
    majority: atTheEnd(
      ({ world }) => requireStoppedLeader(world) ?? (hasQuorumIn(world) ? undefined : ruleFailure("majority")),
    ),
    read: atTheEnd(({ world }) => {
      if (requireStoppedLeader(world) !== undefined || !hasQuorumIn(world)) return ruleFailure("read");
      const reads = stockIn(world).calls.filter(({ verb, isCurrent }) => verb === "get" && isCurrent);
      if (reads.some(({ outcome, isStale }) => outcome === "confirmed" && !isStale)) return undefined;
      return ruleFailure(reads.at(-1)?.outcome === "failed" ? "no-leader" : "read");
    }),
  },
};

function requireStoppedLeader(world: World): ReturnType<typeof ruleFailure> | undefined {
  const { members, stops } = stockIn(world);
  const down = members.filter(({ state }) => state === "stopped");
  const own = stops.slice(SET_UP_STOPS).filter((stop) => down.some(({ name }) => name === stop.name));
  if (own.some(({ wasLeader }) => wasLeader)) return undefined;
  const last = own.at(-1);
  if (last !== undefined) return ruleFailure("follower", { name: last.name });
  return ruleFailure(down.length === 0 ? "all-awake" : "stopped");
}

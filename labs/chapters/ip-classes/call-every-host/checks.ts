import { trace } from "@workbook/engine";
import { listPingTrials, type PingTrial } from "../../../checks/network/address-trials.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";

export const code: LabCode = {
  checks: {
    phones: anyPing(({ responders }) => responders.toSorted().join() === "phone-1,phone-2"),
    found: anyPing(({ responders }) => responders.includes("printer")),
  },
};

function anyPing(isWanted: (ping: PingTrial) => boolean): ReturnType<typeof atTheEnd> {
  return atTheEnd(({ world }) => {
    const pings = listPingTrials(trace(world), "checkout");
    if (pings.some(isWanted)) return undefined;
    const latest = pings.at(-1);
    return latest === undefined ? ruleFailure("found") : ruleFailure(explain(latest), { address: latest.destination });
  });
}

function explain({ destination, responders }: PingTrial): string {
  if (responders.includes("printer")) return "everyone";
  if (responders.length > 1) return "subnet";
  return destination.startsWith("169.254.") ? "foreign" : "unshared";
}

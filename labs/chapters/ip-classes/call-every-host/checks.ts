import { classOf, trace } from "@workbook/engine";
import { listPingTrials, type PingTrial } from "../../../checks/network/address-trials.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";

export const code: LabCode = {
  checks: {
    found: atTheEnd(({ world }) => {
      const pings = listPingTrials(trace(world), "checkout");
      if (pings.some(({ responders }) => responders.includes("printer"))) return undefined;
      const latest = pings.at(-1);
      if (latest === undefined) return ruleFailure("found");
      const { destination: address } = latest;
      return ruleFailure(explain(latest), { address, letter: classOf(address) ?? "" });
    }),
  },
};

function explain({ destination, responders }: PingTrial): string {
  if (classOf(destination) === "D") return "other-group";
  if (responders.length > 1) return "subnet";
  return destination.startsWith("169.254.") ? "guess" : "one-host";
}

import { nodeNetwork, trace } from "@workbook/engine";
import { fork } from "../../../checks/fork.ts";
import { listPingTrials, type PingTrial } from "../../../checks/network/address-trials.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";

export const code: LabCode = {
  checks: {
    found: atTheEnd(({ world }) => {
      const pings = listPingTrials(trace(world), "checkout");
      if (pings.some(reachesPrinter)) return undefined;
      const latest = pings.at(-1);
      return latest === undefined
        ? ruleFailure("found")
        : ruleFailure(explain(latest), { address: latest.destination });
    }),
    reachable: atTheEnd(({ world }) => {
      const printer = Object.values(nodeNetwork(world, "checkout").spaces).find(({ name }) => name === "printer");
      const address = printer?.devices["eth0"]?.addresses[0]?.ip ?? "";
      const { lines } = fork(world, [`ssh checkout ping -c 1 -W 1 ${address}`]);
      const ping = listPingTrials(lines, "checkout").at(0);
      if (ping !== undefined && reachesPrinter(ping)) return undefined;
      return ruleFailure(ping?.route === "default" ? "reachable" : "astray", { address });
    }),
  },
};

function reachesPrinter({ responders }: PingTrial): boolean {
  return responders.includes("printer");
}

function explain({ destination, responders, route }: PingTrial): string {
  if (responders.length > 1) return "subnet";
  return destination.startsWith("169.254.") && route === "default" ? "foreign" : "unshared";
}

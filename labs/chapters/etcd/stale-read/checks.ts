import type { KeyMember, World } from "@workbook/engine";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { callsIn, findMiscount, requireSale, salesIn, stockIn } from "../teapots.ts";

export const code: LabCode = {
  checks: {
    cut: atTheEnd(({ world }) => {
      if (hasLied(world) || findIsolated(world) !== undefined) return undefined;
      const isWhole = stockIn(world).members.every(({ hasQuorum }) => hasQuorum);
      return ruleFailure(isWhole && salesIn(world).length > 0 ? "early" : "cut");
    }),
    write: atTheEnd(({ world }) => {
      if (hasLied(world)) return findMiscount(world);
      const isolated = findIsolated(world);
      if (isolated === undefined) return ruleFailure("cut");
      const failure = requireSale(world, ({ isCurrent }) => isCurrent);
      if (failure !== undefined || salesIn(world).at(-1)?.value !== isolated.value) return failure;
      const last = callsIn(world).findLast(({ verb }) => verb !== "get");
      return ruleFailure(last?.outcome === "failed" ? "timed-out" : "same");
    }),
    stale: atTheEnd(({ world }) => {
      const { calls } = stockIn(world);
      if (hasLied(world)) return undefined;
      const { name, value = "" } = findIsolated(world) ?? {};
      if (name === undefined) return ruleFailure("cut");
      const written = calls.findLast(({ verb, outcome }) => verb !== "get" && outcome === "confirmed");
      if (written?.value === value) return ruleFailure("same");
      const last = calls.at(-1);
      if (last?.verb !== "get") return ruleFailure("stale", { name, value });
      if (last.member !== name) return ruleFailure("fresh", { name });
      return ruleFailure(last.isStale ? "received" : "refused", { name });
    }),
  },
};

/** Such a read proves the partition, so the learner may then end it. */
function hasLied(world: World): boolean {
  return callsIn(world).some(({ isCutOff }) => isCutOff);
}

function findIsolated(world: World): KeyMember | undefined {
  const { members, links } = stockIn(world);
  return members.find(
    ({ name, state }) =>
      state === "running" && links.every(({ between, cutBy }) => !between.includes(name) || cutBy.length > 0),
  );
}

import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { callsIn, salesIn } from "../teapots.ts";

export const code: LabCode = {
  checks: {
    twice: atTheEnd(({ world }) => {
      const calls = callsIn(world);
      const sales = salesIn(world);
      const reads = calls.filter(({ verb, outcome }) => verb === "get" && outcome === "confirmed");
      const lost = sales.filter(({ value, before }) => Number(value) >= before);
      if (lost.some((sale) => reads.some(({ at, value }) => at < sale.at && Number(value) === Number(sale.value) + 1)))
        return undefined;
      const latest = sales.at(-1);
      const pending = reads.filter((read) => calls.findLast(({ member }) => member === read.member) === read);
      if (pending.some(({ at }) => at < (latest?.at ?? 0))) return ruleFailure("outdated");
      if (latest?.value === "0") return ruleFailure("sold-out");
      if (pending.length > 0) return ruleFailure(pending.length > 1 ? "both" : "one");
      return ruleFailure(latest === undefined ? "twice" : "honest");
    }),
  },
};

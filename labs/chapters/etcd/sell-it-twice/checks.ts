import type { KeyCall } from "@workbook/engine";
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
      const readsFor = (sale: KeyCall): number =>
        reads.filter(({ at, value }) => at < sale.at && Number(value) === Number(sale.value) + 1).length;
      const repeats = sales.filter(({ at, value, before }) => {
        const first = sales.find((sale) => sale.at < at && sale.value === value);
        return first?.isDecrement === true && Number(value) >= before;
      });
      if (repeats.some((sale) => readsFor(sale) > 1)) return undefined;
      const latest = sales.at(-1);
      if (latest !== undefined && repeats.includes(latest)) return ruleFailure("unread");
      const miscount = sales.find(({ isDecrement }) => !isDecrement);
      if (miscount !== undefined && reads.length > 0 && miscount.at > (reads.at(-1)?.at ?? 0))
        return ruleFailure("miscounted", { before: miscount.before, value: miscount.value ?? "" });
      const pending = reads.filter((read) => calls.findLast(({ member }) => member === read.member) === read);
      if (pending.some(({ at }) => at < (latest?.at ?? 0))) return ruleFailure("outdated");
      if (latest?.value === "0") return ruleFailure("sold-out");
      if (pending.length > 0) return ruleFailure(pending.length > 1 ? "both" : "one");
      return ruleFailure(latest === undefined ? "twice" : "honest");
    }),
  },
};

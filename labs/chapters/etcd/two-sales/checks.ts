import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { callsIn, salesIn } from "../teapots.ts";

export const code: LabCode = {
  checks: {
    caught: atTheEnd(({ world }) => {
      if (callsIn(world).some(({ outcome }) => outcome === "refused")) return undefined;
      const { length } = salesIn(world);
      if (length === 0) return ruleFailure("caught");
      return ruleFailure(length === 1 ? "first" : "no-race");
    }),
    served: atTheEnd(({ world }) => {
      const sales = salesIn(world);
      if (sales.some(({ value, before }) => Number(value) !== before - 1)) return ruleFailure("erased");
      const calls = callsIn(world);
      const refused = calls.find(({ outcome }) => outcome === "refused");
      if (refused === undefined) return ruleFailure("caught");
      const retries = sales.filter(({ at, member }) => at > refused.at && member === refused.member);
      if (retries.some(({ verb }) => verb === "txn")) return undefined;
      if (retries.length > 0) return ruleFailure("blind");
      return ruleFailure(
        calls.findLast(({ member }) => member === refused.member)?.verb === "get" ? "fresh" : "served",
      );
    }),
  },
};

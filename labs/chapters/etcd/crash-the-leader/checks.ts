import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { requireWrite, stockIn } from "../teapots.ts";

export const code: LabCode = {
  checks: {
    crash: atTheEnd(({ world }) => {
      const { stops } = stockIn(world);
      if (stops.some(({ isCrash, wasLeader }) => isCrash && wasLeader)) return undefined;
      const last = stops.at(-1);
      if (last === undefined) return ruleFailure("crash");
      return ruleFailure(last.wasLeader ? "handed-over" : "follower", { name: last.name });
    }),
    write: atTheEnd(({ world }) => {
      const hasCrashed = stockIn(world).stops.some(({ isCrash, wasLeader }) => isCrash && wasLeader);
      return hasCrashed ? requireWrite(world) : ruleFailure("write");
    }),
  },
};

import type { LabCode } from "../../../model/lab-code.ts";
import { hasPod, isServing, shopCheck } from "../shop.ts";

export const code: LabCode = {
  checks: {
    running: shopCheck((shop) => {
      if (hasPod(shop, "running")) return undefined;
      if (hasPod(shop, "bound")) return "bound";
      if (hasPod(shop, "unscheduled")) return "pending";
      return shop.stopped.length < 3 ? "idle" : "running";
    }),
    served: shopCheck((shop) => {
      if (shop.stopped.length < 2) return "overload";
      return isServing(shop) ? undefined : "served";
    }),
  },
};

import { objectAt, type Stored } from "@workbook/engine";
import type { LabCode } from "../../../model/lab-code.ts";
import { hasPod, isServing, shopCheck } from "../shop.ts";

export const code: LabCode = {
  checks: {
    running: shopCheck((shop, world) => {
      if (hasPod(shop, "running")) return undefined;
      if (hasPod(shop, "bound")) return "bound";
      const node = objectAt(world, { plural: "nodes", name: "worker-1" }) as Stored.Node | undefined;
      if (hasPod(shop, "unscheduled")) return (node?.spec?.taints ?? []).length > 0 ? "node-lost" : "pending";
      return shop.stopped.length < 3 ? "idle" : "running";
    }),
    served: shopCheck((shop) => {
      if (shop.stopped.length < 2) return "overload";
      if (isServing(shop)) return undefined;
      return shop.pods.some(({ isReady }) => isReady) ? "served" : "node-lost";
    }),
  },
};

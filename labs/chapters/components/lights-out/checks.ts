import { trace } from "@workbook/engine";
import type { LabCode } from "../../../model/lab-code.ts";
import { isApiDown, isServing, shopCheck } from "../shop.ts";

export const code: LabCode = {
  checks: {
    dark: shopCheck((shop, world) => {
      const { stopped } = shop;
      if (stopped.length === 6) return undefined;
      if (stopped.includes("kubelet"))
        return isApiDown(shop) || stopped.includes("kube-controller-manager") ? "more" : "watched";
      // The first five seconds are the set-up.
      const wasKilled = trace(world).some(
        ({ reason, actor, at }) =>
          actor === "worker-1/kube-proxy" && ["ProcessStopped", "ProcessKilled"].includes(reason) && at > 5000,
      );
      if (wasKilled) return "revived";
      return stopped.length === 0 ? "dark" : "more";
    }),
    served: shopCheck((shop) => (isServing(shop) ? undefined : "served")),
  },
};

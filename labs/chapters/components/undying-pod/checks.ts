import { trace } from "@workbook/engine";
import type { LabCode } from "../../../model/lab-code.ts";
import { hasPod, isApiDown, shopCheck } from "../shop.ts";

export const code: LabCode = {
  checks: {
    gone: shopCheck((shop, world) => {
      if (shop.desired === 0) return "unwanted";
      if (shop.pods.length === 0) return undefined;
      if (isApiDown(shop)) return "no-api";
      if (hasPod(shop, "terminating") && shop.stopped.includes("kubelet")) return "terminating";
      if (shop.stopped.includes("kube-controller-manager")) return "untested";
      if (hasPod(shop, "unscheduled")) return "pending";
      if (shop.stopped.length > 0) return "untested";
      const created = trace(world).filter(
        ({ reason, object }) => reason === "ObjectCreated" && object?.kind === "Pod" && object.namespace === "default",
      );
      return created.length > 1 ? "replaced" : "gone";
    }),
  },
};

import type { LabCode } from "../../../model/lab-code.ts";
import { isServing, shopCheck } from "../shop.ts";

export const code: LabCode = {
  checks: {
    manifest: shopCheck(({ stopped, due }) => {
      if (stopped.some((name) => name !== "kube-scheduler")) return "another";
      return stopped.length === due.length ? undefined : "manifest";
    }),
    served: shopCheck((shop) => {
      if (shop.stopped.length > 0) return "served";
      return isServing(shop) ? undefined : "no-shop";
    }),
  },
};

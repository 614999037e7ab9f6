import type { LabCode } from "../../../model/lab-code.ts";
import { isServing, isUnknownUnit, shopCheck } from "../shop.ts";

export const code: LabCode = {
  checks: {
    manifest: shopCheck(({ stopped, due }, _, error) => {
      if (stopped.some((name) => name !== "kube-scheduler")) return "another";
      if (stopped.length === due.length) return undefined;
      return isUnknownUnit(error) ? "no-unit" : "manifest";
    }),
    served: shopCheck((shop, _, error) => {
      if (shop.stopped.length > 0) return isUnknownUnit(error) ? "no-unit" : "served";
      return isServing(shop) ? undefined : "no-shop";
    }),
  },
};

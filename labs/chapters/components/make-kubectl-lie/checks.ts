import { viewFacts } from "@workbook/engine";
import type { LabCode } from "../../../model/lab-code.ts";
import { isApiDown, isUnknownUnit, shopCheck } from "../shop.ts";

export const code: LabCode = {
  checks: {
    lie: shopCheck((shop, world, error) => {
      const [pod] = shop.pods;
      if (pod === undefined || isApiDown(shop)) return "silent";
      const isUnwatched = shop.stopped.includes("kubelet");
      if (pod.stage === "dead" && pod.status === "Running") return undefined;
      if (isUnknownUnit(error)) return "no-unit";
      if (isUnwatched) return pod.stage === "running" ? "unwatched" : "too-late";
      if (pod.stage === "dead") return "back-off";
      if (viewFacts.relay(world, { app: "shop", node: "control-plane" }).stopped.includes("kubelet"))
        return "wrong-node";
      return pod.restarts > 0 ? "restarted" : "lie";
    }),
  },
};

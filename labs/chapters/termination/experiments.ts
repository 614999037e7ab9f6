// What no run of the termination chapter's quiz can show.
import { afterTyping, linesSince, SECOND, worldOf } from "../../authoring/small-world.ts";
import type { Experiments, Models } from "../../model/experiment.ts";
import { graceAfterTheHook, noLimitForHooks } from "./as-if.ts";

function stopSignal(): string {
  const before = afterTyping(worldOf([{ name: "worker-1" }]), "kubectl run app --image=nginx:1.27", 20 * SECOND);
  const lines = linesSince(before, afterTyping(before, "kubectl delete pod app", 5 * SECOND));
  return String(lines.find(({ reason }) => reason === "SignalSent")?.facts?.["signal"]).toLowerCase();
}

export const experiments: Experiments = {
  "termination-stop-signal": stopSignal,
};

export const models: Models = {
  "termination/pre-stop-adds-to-grace": { asIf: graceAfterTheHook },
  "termination/hook-always-finishes": { asIf: noLimitForHooks },
};

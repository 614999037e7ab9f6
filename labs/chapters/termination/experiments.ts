// What no run of the termination chapter's quiz can show.
import { afterTyping, linesSince, podManifest, SECOND, worldOf, worldWith } from "../../authoring/small-world.ts";
import type { Experiments, Models } from "../../model/experiment.ts";
import { graceAfterTheHook, noLimitForHooks, sidecarsAsOrdinaryContainers } from "./as-if.ts";

/** How a sidecar ends when the app has used up the grace period. */
function lateSidecar(): string {
  const sidecar = `{ name: log, image: "workbook.example/web-app:1.0", restartPolicy: Always, env: [{ name: PORT, value: "8081" }, { name: DRAIN_SECONDS, value: "5" }] }`;
  const manifest = podManifest("app", `  initContainers: [${sidecar}]\n`);
  const before = worldWith(`${manifest}      env: [{ name: DRAIN_SECONDS, value: "29" }]\n`, 40 * SECOND);
  const exits = linesSince(before, afterTyping(before, "kubectl delete pod app", 45 * SECOND)).filter(
    (line) => line.reason === "ContainerExited",
  );
  const exit = exits.find((line) => line.facts?.["container"] === "log");
  return exit?.facts?.["exitCode"] === 137 ? "killed" : "finishes";
}

function stopSignal(): string {
  const before = afterTyping(worldOf([{ name: "worker-1" }]), "kubectl run app --image=nginx:1.27", 20 * SECOND);
  const lines = linesSince(before, afterTyping(before, "kubectl delete pod app", 5 * SECOND));
  return String(lines.find(({ reason }) => reason === "SignalSent")?.facts?.["signal"]).toLowerCase();
}

export const experiments: Experiments = {
  "termination-stop-signal": stopSignal,
  "termination-late-sidecar": lateSidecar,
};

export const models: Models = {
  "termination/pre-stop-adds-to-grace": { asIf: graceAfterTheHook },
  "termination/hook-always-finishes": { asIf: noLimitForHooks },
  "termination/all-at-once": { asIf: sidecarsAsOrdinaryContainers },
};

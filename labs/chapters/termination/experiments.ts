// What no run of the termination chapter's quiz can show.
import { objectAt, type TraceLine, type World } from "@workbook/engine";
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
  "termination-signal-or-rules": signalOrRules,
  "termination-longer-grace": longerGrace,
  "termination-killed-in-the-middle": drainLongerThanGrace,
  "termination-object": objectWhileTerminating,
  "termination-stop-signal": stopSignal,
  "termination-late-sidecar": lateSidecar,
};

export const models: Models = {
  "termination/pre-stop-adds-to-grace": { asIf: graceAfterTheHook },
  "termination/hook-always-finishes": { asIf: noLimitForHooks },
  "termination/all-at-once": { asIf: sidecarsAsOrdinaryContainers },
};

/** What comes first at a deletion: the new rules on the node, or the signal. */
function signalOrRules(): string {
  const before = worldWith(appManifest() + SERVICE, 20 * SECOND);
  const lines = linesSince(before, deletePod(before, 5 * SECOND));
  return (findLine(lines, "SignalSent")?.at ?? 0) < (findLine(lines, "ProxyRulesSynced")?.at ?? 0) ? "signal" : "rules";
}

/** Tests whether a longer grace period alone keeps the container running after SIGTERM. */
function longerGrace(): string {
  const before = worldWith(appManifest("", 120), 20 * SECOND);
  const exit = findLine(linesSince(before, deletePod(before, 10 * SECOND)), "ContainerExited");
  return exit === undefined ? "lives-longer" : "ends-as-soon";
}

/** The application needs 60 seconds to drain, and has the default grace period of 30. */
function drainLongerThanGrace(): string {
  const before = worldWith(appManifest('{ name: DRAIN_SECONDS, value: "60" }'), 20 * SECOND);
  const exit = findLine(linesSince(before, deletePod(before, 40 * SECOND)), "ContainerExited");
  return exit?.facts?.["exitCode"] === 137 ? "cut-off" : "finished";
}

/** Whether the object is still there while its container ends. */
function objectWhileTerminating(): string {
  const world = deletePod(worldWith(appManifest("{ name: IGNORE_SIGNALS, value: TERM }"), 20 * SECOND), 10 * SECOND);
  const found = objectAt(world, { plural: "pods", namespace: "default", name: "app" });
  return found?.metadata.deletionTimestamp === undefined ? "gone" : "marked";
}

function appManifest(variable = "", graceSeconds = 30): string {
  return `apiVersion: v1
kind: Pod
metadata: { name: app, labels: { app: app } }
spec:
  terminationGracePeriodSeconds: ${graceSeconds}
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env: [${variable}]
`;
}

const SERVICE = `---
apiVersion: v1
kind: Service
metadata: { name: app }
spec: { selector: { app: app }, ports: [{ port: 8080 }] }
`;

function deletePod(world: World, millis: number): World {
  return afterTyping(world, "kubectl delete pod app --wait=false", millis);
}

function findLine(lines: readonly TraceLine[], reason: string): TraceLine | undefined {
  return lines.find((line) => line.reason === reason);
}

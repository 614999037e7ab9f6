// Finds in a run's trace which steps a change has taken, and gives each its time on the screen.
import { exec, outcomeOf, requestsSince, type TraceLine, type World } from "@workbook/engine";
import type { RecordedRun } from "../../contract.ts";
import type { Component } from "../switchboard/components.ts";
import { ACTORS, type ComponentStep, type Deed, type RelayOptions, type RelayVisit } from "./model.ts";

interface Script {
  readonly follow: readonly Component[];
  readonly show: RelayOptions["show"];
  /** When the change sets out. */
  readonly opening: number;
  /** The component that is stopped at first, and does its step once it is back. */
  readonly restarted: Component | undefined;
}

const TRAVEL_BEATS = 0.8;
const WORK_BEATS = 0.4;
/** For a step whose reasons are drawn. */
const SLOW_WORK_BEATS = 2.4;
const SLOW_DEEDS: Partial<Record<NonNullable<RelayOptions["show"]>, Deed>> = { count: "created", cpus: "scheduled" };
export const OUTAGE_BEATS = 2;

export function stepOf(deed: Deed, outcome: ComponentStep["outcome"] = "done"): ComponentStep {
  return { component: ACTORS[deed], deed, outcome };
}

/** The result of the command that asks for the change. Commands on a node only stop and start components. */
export function resultOfChange({ execution }: RecordedRun): ReturnType<typeof outcomeOf> {
  const command = execution.commands.find(({ line }) => !/^(ssh|sleep) /.test(line));
  if (command === undefined) throw new Error("the relay picture needs a command that leads to a new Pod");
  return outcomeOf(execution.world, command.number);
}

/** The steps that happened, and the first that did not. */
export function listSteps(
  run: RecordedRun,
  lines: readonly TraceLine[],
  shown: Readonly<Record<"hasReplicaSet" | "hasTraffic", boolean>>,
): readonly ComponentStep[] {
  const { start, execution } = run;
  const { exitCode } = resultOfChange(run);
  if (!requestsSince(start, execution.world).some(({ code }) => code > 0)) return [stepOf("checked", "refused")];
  if (exitCode !== 0) return [stepOf("checked"), stepOf("stored", "refused")];
  const steps = [stepOf("checked"), stepOf("stored")];
  // A static Pod that starts again is created in kube-system.
  const creationOf = (kind: string): TraceLine | undefined =>
    lines.find(
      ({ reason, object }) => reason === "ObjectCreated" && object?.kind === kind && object.namespace !== "kube-system",
    );
  const created = creationOf("Pod");
  if (created === undefined && countRefusedPods(execution.world) > countRefusedPods(start))
    return [...steps, stepOf("created", "refused")];
  const aboutPod = (wanted: string): TraceLine | undefined =>
    lines.find(({ reason, object }) => reason === wanted && object?.name === created?.object?.name);
  const after = (cause: TraceLine | undefined, wanted: string): TraceLine | undefined =>
    cause && lines.find(({ reason, id }) => reason === wanted && id > cause.id);
  const listed = after(aboutPod("Started"), "EndpointsWritten");
  const isBarePod = created !== undefined && !String(created.facts?.["user"]).endsWith("-controller");
  const evidence: readonly (readonly [Deed, isShown: boolean, TraceLine | undefined])[] = [
    ["createdSet", shown.hasReplicaSet, creationOf("ReplicaSet")],
    ["created", !isBarePod, created],
    ["scheduled", true, aboutPod("PodAssumed")],
    ["started", true, aboutPod("Started")],
    ["listed", shown.hasTraffic, listed],
    ["routed", shown.hasTraffic, after(listed, "ProxyRulesSynced")],
  ];
  for (const [deed, , line] of evidence.filter(([, isShown]) => isShown)) {
    steps.push(stepOf(deed, line === undefined ? "waiting" : "done"));
    if (line === undefined) break;
  }
  return steps;
}

function countRefusedPods(world: World): number {
  return exec(world, "kubectl get events -A --field-selector=reason=FailedCreate -o name")
    .stdout.split("\n")
    .filter(Boolean).length;
}

export function timeSteps(
  steps: readonly ComponentStep[],
  { follow, show, opening, restarted }: Script,
): readonly RelayVisit[] {
  const last = steps.findLastIndex(({ component }) => follow.includes(component));
  const held = steps.find(({ component }) => component === restarted);
  // The steps before the first that is played have happened before the figure begins.
  let end = -1;
  return steps.slice(0, last + 1).map((step) => {
    // Writing the EndpointSlice belongs to kube-proxy's part of the way.
    if (!follow.includes(step.deed === "listed" ? "kube-proxy" : step.component))
      return { ...step, isPlayed: false, start: end, arrival: end, end };
    const start = Math.max(opening, end);
    const arrival = start + TRAVEL_BEATS;
    const work = show !== undefined && SLOW_DEEDS[show] === step.deed ? SLOW_WORK_BEATS : WORK_BEATS;
    end = arrival + work + (step === held ? OUTAGE_BEATS : 0);
    return { ...step, isPlayed: true, start, arrival, end };
  });
}

// Runs a lab as the grader does, and lists what happens to each Pod, for `lab-timelines.test.ts`.
import { trace, type TraceLine } from "@workbook/engine";
import { labs } from "@workbook/labs";
import { simplestOf } from "../../labs/grading/draw.ts";
import { startOf } from "../../labs/grading/grade.ts";
import type { Submission } from "../../labs/model/lab.ts";
import { runFullSchedule } from "../../labs/grading/schedule.ts";
import { killIdleProcesses, stage, starterOf } from "../../labs/grading/stage.ts";

/** What happened to one Pod, or to the Service of its name, at a millisecond. */
export interface PodTimelineEntry {
  readonly at: number;
  /** Its name, after its namespace where that is not `default`; empty for what a node does for all of them. */
  readonly of: string;
  readonly what: string;
}

/** Everything since the lab began, under the simplest schedule. */
export function labTimeline(id: string, answer: "reference" | "starter"): readonly PodTimelineEntry[] {
  const lab = labs.find((candidate) => candidate.id === id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  const submission: Submission = answer === "reference" ? lab.solution : starterOf(lab);
  const start = startOf(lab);
  const staged = stage(lab, submission, start);
  const before = killIdleProcesses(lab, staged.world);
  const { world } = runFullSchedule({ lab, submission, before, truth: {}, ran: staged.ran }, simplestOf(lab));
  const lines = trace(world);
  const owners = ownersIn(lines);
  return lines
    .filter((line) => line.at >= start.simulation.now)
    .flatMap((line) => {
      const what = labelOf(line);
      return what === undefined ? [] : [{ at: line.at, of: (owners.get(line.id) ?? "").replace("default/", ""), what }];
    });
}

/** Maps each trace line to a Pod, through its object, its container or its cause. */
function ownersIn(lines: readonly TraceLine[]): ReadonlyMap<number, string> {
  const owners = new Map<number, string>();
  const containers = new Map<unknown, string>();
  for (const { id, cause, object, facts = {} } of lines) {
    const objectKey =
      object === undefined ? undefined : `${object.namespace}/${String(facts["service"] ?? object.name)}`;
    const owner = objectKey ?? containers.get(facts["id"]) ?? facts["pod"] ?? owners.get(cause);
    if (typeof owner !== "string") continue;
    owners.set(id, owner);
    if (facts["call"] === "StartContainer") containers.set(facts["id"], owner);
  }
  return owners;
}

/** The timeline label for each trace reason. Other reasons are ignored. */
const LABELS: Readonly<Record<string, (fact: (name: string) => string, container: string) => string | undefined>> = {
  Pulling: (_, container) => `pull ${container}`,
  Pulled: (_, container) => `image ${container}`,
  Started: (_, container) => `start ${container}`,
  Unhealthy: (fact, container) => `${fact("message").split(" ")[0]?.toLowerCase() ?? ""} fails ${container}`,
  Killing: (fact, container) => (fact("message").includes("probe") ? `condemn ${container}` : `stop ${container}`),
  Failed: (fact) => /^Error: (Err\w+)$/.exec(fact("message"))?.[1],
  FailedMount: () => "mount fails",
  SignalSent: (fact) => `${fact("signal")} ${fact("container")}`,
  ContainerExited: (fact) => `exit ${fact("exitCode")} ${fact("container")}`,
  ContainerDisturbed: (fact) => fact("change").split(" ")[0],
  OutsideHostChanged: (fact) => fact("condition"),
  ProbeResultChanged: (fact) => `${fact("probe")} is ${fact("result")}`,
  EndpointsWritten: (fact) => `${fact("ready")} of ${fact("all")} endpoints`,
  CriCalled: (fact) => (fact("call") === "PullImage" ? `fetch ${fact("image")}` : undefined),
  ObjectUpdated: (fact) => (fact("verb") === "patch status" ? "status" : undefined),
  ObjectDeleted: () => "gone",
};

function labelOf({ reason, facts = {} }: TraceLine): string | undefined {
  const container = /\{(.*)\}/.exec(String(facts["fieldPath"]))?.[1] ?? "";
  return LABELS[reason]?.((name) => String(facts[name] ?? ""), container);
}

// The drill's public functions.
import { profileNaming } from "@workbook/engine";
import { givenBy } from "../../grading/grade.ts";
import { runSchedule } from "../../grading/schedule.ts";
import { recordFailure } from "../../grading/replay/shrink.ts";
import type { Drawn, Lab } from "../../model/lab.ts";
import type { Recording } from "../../scenario/recording.ts";
import { readAcceptances } from "./accepted.ts";
import { autoscalingOf } from "./autoscaling.ts";
import { contradictionsIn, warningsOn } from "./contradictions.ts";
import { findSubjects } from "./find.ts";
import { explainKeptConnections } from "./kept-connections.ts";
import { idOf, type Manifest } from "./manifest.ts";
import { nearMissesIn } from "./near-misses.ts";
import { applyPatch, parsePatch } from "./patches/patches.ts";
import { nodeCountOf } from "./placement.ts";
import { portAssumptionsOf, portWarningsOn } from "./ports.ts";
import { readInput } from "./input/read.ts";
import { patched, repair } from "./patches/repair.ts";
import {
  type Assumptions,
  DEFAULT_ASSUMPTIONS,
  type DrillId,
  type DrillInput,
  type DrillNote,
  type DrillOverview,
  type DrillPatch,
  type DrillProblem,
  type DrillReplay,
  type DrillReport,
  type DrillResult,
  type DrillWorkload,
  REQUEST_MILLIS_MAX,
  START_SECONDS_MAX,
} from "./report.ts";
import { redact } from "./secrets.ts";
import { missingClasses, missingTargets, standInsFor } from "./stand-ins.ts";
import type { Subject } from "./subject.ts";
import { containersOf, surroundingsOf } from "./surroundings.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";
import { emptyCluster, refusalOf } from "./tools.ts";
import {
  beginDrill,
  judgeRun,
  noStages,
  observedIn,
  obstacleOf,
  runTrial,
  type Stages,
  untriedOutcome,
} from "./trial.ts";
import { inCurrentVersion, removalOf } from "./input/versions.ts";

/** The input, read and understood. Keep it in the worker, and post only `overview`. */
export interface DrillPlan {
  readonly kind: "plan";
  readonly overview: DrillOverview;
  readonly subjects: readonly Subject[];
  /** A cache for the latest workload alone, so that memory does not grow with their number. */
  readonly stages: Map<string, Stages>;
}

export interface DrillRefusal {
  readonly kind: "refused";
  readonly problems: readonly DrillProblem[];
}

/** Reads and renders the input, and finds the workloads. It runs no drill. A plan may have no workload. */
export function planDrills(input: DrillInput): DrillPlan | DrillRefusal {
  const assumptions = { ...DEFAULT_ASSUMPTIONS, ...input.assumptions };
  const isOutOfRange = [assumptions, ...assumptions.images].some(
    ({ startSeconds = 0, requestMillis = 0 }) =>
      !(
        startSeconds >= 0 &&
        startSeconds <= START_SECONDS_MAX &&
        requestMillis >= 0 &&
        requestMillis <= REQUEST_MILLIS_MAX
      ),
  );
  const limits = { seconds: START_SECONDS_MAX, millis: REQUEST_MILLIS_MAX };
  if (isOutOfRange) return { kind: "refused", problems: [{ message: sentence("badAssumptions", limits) }] };
  const cluster = emptyCluster();
  const reading = readInput(input, cluster);
  if (reading.problems.length > 0) return { kind: "refused", problems: reading.problems };
  const manifests = withPatches(reading.manifests.map(inCurrentVersion), input.patches ?? []);
  if ("message" in manifests) return { kind: "refused", problems: [manifests] };
  const { acceptances, problems } = readAcceptances(input, manifests);
  if (problems.length > 0) return { kind: "refused", problems };
  const surroundings = surroundingsOf(manifests);
  const { subjects, skipped, untried } = findSubjects(manifests, { assumptions, surroundings }, (manifest) => {
    const { object } = manifest;
    const cause = ["PersistentVolumeClaim", "ScaledObject"].includes(object.kind)
      ? undefined
      : refusalOf(cluster, object);
    if (cause === undefined) return undefined;
    const removal = manifest.writtenVersion === undefined ? removalOf(manifest) : undefined;
    return removal ?? sentence("refused", { object: idOf(object), cause: redact(cause, input, manifests) });
  });
  const contradictions = distinct(contradictionsIn(manifests, surroundings));
  const overview = {
    assumptions,
    workloads: subjects.map(workloadOf),
    contradictions,
    warnings: distinct([
      ...warningsOn(manifests, surroundings),
      ...subjects.flatMap((subject) => portWarningsOn(subject, contradictions)),
      ...nearMissesIn(manifests, surroundings),
    ]),
    standIns: distinct([
      ...subjects.flatMap(standInsFor),
      ...missingTargets(manifests, surroundings),
      ...missingClasses(manifests),
    ]),
    skipped: [...distinct(skipped), ...reading.skipped],
    untried: [...reading.untried, ...untried, ...unmatchedImages(assumptions, manifests)],
    acceptances,
  };
  return { kind: "plan", overview, subjects, stages: new Map() };
}

/** A mistyped entry would leave its image with the default assumptions, under which it may pass. */
function unmatchedImages({ images }: Assumptions, manifests: readonly Manifest[]): readonly DrillNote[] {
  const used = manifests.flatMap(containersOf).map(({ image }) => String(image));
  return images
    .filter((profile) => profile.image !== "*" && !used.some((image) => profileNaming(image, [profile])))
    .map(({ image }) => ({ subject: image, message: sentence("unmatchedImage") }));
}

function withPatches(manifests: readonly Manifest[], texts: readonly string[]): readonly Manifest[] | DrillProblem {
  return texts.reduce((current: readonly Manifest[] | DrillProblem, text) => {
    if ("message" in current) return current;
    const patch = parsePatch(text);
    return "message" in patch ? patch : applyPatch(current, patch);
  }, manifests);
}

function distinct<Note extends DrillNote>(notes: readonly Note[]): readonly Note[] {
  return [...new Map(notes.map((note) => [JSON.stringify(note), note])).values()];
}

function workloadOf(subject: Subject): DrillWorkload {
  const { id, replicas, workload } = subject;
  const { kind, metadata } = workload.object;
  const { name = "", namespace = "default" } = metadata;
  const targets = subject.targets.map((target) => ({
    ...target,
    service: target.service.object.metadata.name ?? "",
    container: target.container.name,
  }));
  return {
    id,
    kind,
    name,
    namespace,
    origin: workload.origin,
    replicas,
    nodes: nodeCountOf(subject),
    peers: subject.peers.map((peer) => peer.id),
    targets,
    assumedPorts: portAssumptionsOf(subject),
    autoscaling: autoscalingOf(subject),
  };
}

/** Runs one drill of the workload with this id, and searches for a patch if it fails. Take one workload's drills in a row, which share work. */
export function runDrill(plan: DrillPlan, workload: string, id: DrillId): DrillResult {
  const { subject, stages } = subjectIn(plan, workload);
  const grading = beginDrill(subject, id, stages);
  const obstacle = obstacleOf(subject, id, grading);
  if (obstacle !== undefined) return { id, workload, ...untriedOutcome(obstacle), causes: [] };
  const { outcome, failing } = runTrial(grading, { workload, drill: id });
  return {
    id,
    workload,
    ...outcome,
    ...(failing === undefined
      ? { causes: [] }
      : (explainKeptConnections(subject, id, stages) ?? repair(subject, id, failing, stages))),
  };
}

function subjectIn(plan: DrillPlan, workload: string): { readonly subject: Subject; readonly stages: Stages } {
  const subject = plan.subjects.find(({ id }) => id === workload);
  if (subject === undefined) throw new Error(`the plan has no workload ${workload}`);
  const stages = plan.stages.get(workload) ?? noStages();
  plan.stages.clear();
  plan.stages.set(workload, stages);
  return { subject, stages };
}

export function drillReportOf({ overview }: Pick<DrillPlan, "overview">, drills: readonly DrillResult[]): DrillReport {
  const hasContent = drills.length > 0 || overview.skipped.some(({ message }) => message.id === "skippedOnlyMetrics");
  const passed =
    hasContent &&
    overview.untried.length + overview.contradictions.length === 0 &&
    drills.every((drill) => drill.passed);
  return { passed, ...overview, drills };
}

/** The input with one more patch. Its files stay as they are, so this works for charts too. Plan and run it again. */
export function withPatch(input: DrillInput, { text }: Pick<DrillPatch, "text">): DrillInput {
  return { ...input, patches: [...(input.patches ?? []), text] };
}

/** A test run, in the form that a lab's replay takes. `lab` has the `replayPictures`. */
export interface ReplayedDrill {
  readonly lab: Lab;
  readonly recording: Recording;
  /** The id of the lab's only check, which is that of the drill. */
  readonly subjects: readonly string[];
  readonly drawn: Drawn;
  /** What happened in this run. */
  readonly observed: DrillSentence;
  readonly passed: boolean;
}

export function replayDrill(plan: DrillPlan, { workload, drill, drawn, patch = "" }: DrillReplay): ReplayedDrill {
  const { subject, stages } = subjectIn(plan, workload);
  const documents = parsePatch(patch);
  const version = "message" in documents ? undefined : patched(subject, documents);
  if (version === undefined) throw new Error(`the patch does not apply to ${workload}`);
  const grading = beginDrill(version, drill, stages);
  const context = givenBy(grading);
  const judgement = judgeRun(grading, drawn);
  const passed = judgement.kind === "passed";
  const recording = passed
    ? { start: context.before, frames: runSchedule(context, drawn).frames }
    : recordFailure(context, drill, drawn);
  return { lab: grading.lab, recording, subjects: [drill], drawn, observed: observedIn(judgement), passed };
}

/** The sentences to show beside a workload's results. */
export function assumptionsOf({ targets, assumedPorts, autoscaling, peers }: DrillWorkload): readonly DrillSentence[] {
  const served = targets.filter((target) => target === targets.find(({ container }) => container === target.container));
  const behaviors = served.map(({ onSigterm, container, startSeconds, requestMillis, keepAlive }) =>
    sentence(keepAlive === true && onSigterm === "drain" ? "assumed drain with keep-alive" : `assumed ${onSigterm}`, {
      container,
      startSeconds,
      requestMillis,
    }),
  );
  const beside = peers.length === 0 ? [] : [sentence("assumedPeers", { peers: peers.join(", ") })];
  return [...behaviors, ...assumedPorts, ...beside, ...autoscaling];
}

// The life of each Pod whose container starts or stops during a run. A Pod is assumed to have one container.
import { type ClusterView, objectAt, type PodSummary, trace, type TraceLine, viewFacts } from "@workbook/engine";
import { keyframesOf } from "@workbook/labs";
import type { Picture } from "../../session/explorable.ts";
import { worldAt } from "../timeline.ts";
import { podsIn } from "./cluster-facts.ts";
import type { ExplorableRun } from "./run.ts";
import type { PictureResult } from "./picture-source.ts";

export type Phase = "starting" | "serving" | "hook" | "stopping" | "backOff";

export interface Lifeline {
  readonly name: string;
  readonly phases: readonly { readonly from: number; readonly to: number; readonly phase: Phase }[];
  readonly signals: readonly { readonly at: number; readonly name: "SIGTERM" | "SIGKILL" }[];
  readonly probes: readonly Outcome[];
  readonly requests: readonly Outcome[];
  readonly grace: { readonly from: number; readonly to: number } | undefined;
}

interface Outcome {
  readonly at: number;
  readonly isOk: boolean;
}

export interface LifelinesPicture {
  readonly pods: readonly Lifeline[];
  readonly marks: readonly { readonly at: number; readonly label: string }[];
}

type Change = { readonly at: number; readonly kind: "started" | "deleted" | "SIGTERM" | "SIGKILL" | "exited" };

interface RunHistory {
  readonly run: ExplorableRun;
  readonly lines: readonly TraceLine[];
  readonly samples: readonly ClusterView[];
}

const PODS_MAX = 3;
/** The shortest period of a probe. */
const SAMPLE_MILLIS = 1000;

export function lifelinesOf(run: ExplorableRun, picture: Picture): PictureResult<LifelinesPicture> {
  const { start, execution } = run;
  const origin = start.simulation.now;
  const lines = trace(execution.world, start.simulation.trace?.line.id);
  const count = Math.floor((execution.world.simulation.now - origin) / SAMPLE_MILLIS) + 1;
  const timeline = { marks: keyframesOf(execution) };
  const worlds = Array.from({ length: count }, (_, index) => worldAt(timeline, origin + index * SAMPLE_MILLIS));
  const samples = [...worlds, execution.world].map((world) => viewFacts.cluster(world));
  const podsByUid = new Map(
    samples.flatMap(podsIn).flatMap((pod) => (pod.ip === undefined ? [] : [[pod.uid, pod] as const])),
  );
  const pods = [...podsByUid.values()]
    .flatMap((pod) => lifelineOf(pod, { run, lines, samples }) ?? [])
    .slice(0, PODS_MAX);
  const markSpecs = (picture["marks"] ?? []) as readonly { readonly reason: string; readonly label: string }[];
  const marks = markSpecs.flatMap(({ reason, label }) => {
    const line = lines.find((candidate) => candidate.reason === reason);
    return line === undefined ? [] : [{ at: line.at - origin, label }];
  });
  const signals = pods.flatMap((pod) => pod.signals);
  const sigterms = signals.filter(({ name }) => name === "SIGTERM");
  const sigkills = signals.filter(({ name }) => name === "SIGKILL");
  const serving = pods[0]?.phases.find(({ phase }) => phase === "serving");
  return {
    data: { pods, marks },
    facts: {
      sigterms: sigterms.length,
      sigkills: sigkills.length,
      firstSigterm: secondsOf(sigterms[0]?.at),
      servesAfter: secondsOf(serving?.from),
    },
  };
}

function secondsOf(millis: number | undefined): number | "never" {
  return millis === undefined ? "never" : Math.round(millis / 1000);
}

function lifelineOf(pod: PodSummary, { run, lines, samples }: RunHistory): Lifeline | undefined {
  const origin = run.start.simulation.now;
  const changes = changesOf(pod, lines).map(({ at, kind }) => ({ at: at - origin, kind }));
  if (changes.length === 0) return undefined;
  const sent = new Map(samples.flatMap(({ requests }) => requests).map((request) => [request.id, request]));
  const requests = [...sent.values()]
    .filter(({ ip, at }) => at >= origin && (ip ?? pod.ip) === pod.ip)
    .map(({ at, outcome }) => ({ at: at - origin, isOk: outcome === "served" }));
  const probeSuccessTimes = samples
    .flatMap(podsIn)
    .flatMap(({ uid, probe }) => (uid === pod.uid && probe?.isOk ? [probe.at] : []));
  const failed = lines.filter(({ reason, object }) => reason === "Unhealthy" && object?.uid === pod.uid);
  const probes = [
    ...[...new Set(probeSuccessTimes)].filter((at) => at >= origin).map((at) => ({ at: at - origin, isOk: true })),
    ...failed.map(({ at }) => ({ at: at - origin, isOk: false })),
  ];
  const deletion = changes.find(({ kind }) => kind === "deleted");
  const end = run.execution.world.simulation.now - origin;
  const wasRunning =
    samples[0] !== undefined && podsIn(samples[0]).some(({ uid, isReady }) => uid === pod.uid && isReady);
  const successes = [...requests, ...probes].filter(({ isOk }) => isOk).map(({ at }) => at);
  return {
    name: pod.name,
    requests,
    probes,
    grace: deletion && graceOf(pod, deletion.at, run),
    phases: phasesOf(changes, { end, wasRunning, successes: sent.size + probes.length > 0 ? successes : undefined }),
    signals: changes.flatMap(({ at, kind }) => (kind === "SIGTERM" || kind === "SIGKILL" ? [{ at, name: kind }] : [])),
  };
}

/** Some of the runtime's lines name only the container, so the kubelet's CRI calls link them to the Pod. */
function changesOf({ uid }: PodSummary, lines: readonly TraceLine[]): readonly Change[] {
  const calls = lines.filter(({ reason, object }) => reason === "CriCalled" && object?.uid === uid);
  const deletion = lines.find(
    ({ reason, object, facts }) => object?.uid === uid && reason === "ObjectUpdated" && facts?.["verb"] === "delete",
  );
  return lines.flatMap(({ id: lineId, at, reason, object, cause, facts = {} }): readonly Change[] => {
    if (object?.uid === uid && reason === "Started") return [{ at, kind: "started" }];
    if (lineId === deletion?.id) return [{ at, kind: "deleted" }];
    if (reason === "SignalSent" && facts["signal"] === "TERM" && calls.some(({ id }) => id === cause))
      return [{ at, kind: "SIGTERM" }];
    if (reason !== "ContainerExited" || !calls.some((call) => call.facts?.["id"] === facts["id"])) return [];
    return [...(facts["exitCode"] === 137 ? [{ at, kind: "SIGKILL" } as const] : []), { at, kind: "exited" }];
  });
}

function graceOf(
  { name, namespace }: PodSummary,
  from: number,
  { start, execution }: ExplorableRun,
): Lifeline["grace"] {
  const world = worldAt({ marks: keyframesOf(execution) }, start.simulation.now + from + 5);
  const seconds = objectAt(world, { plural: "pods", namespace, name })?.metadata.deletionGracePeriodSeconds;
  return seconds === undefined ? undefined : { from, to: from + seconds * 1000 };
}

interface PhaseContext {
  readonly end: number;
  readonly wasRunning: boolean;
  /**
   * When the Pod responded to a request or a probe. Undefined if none was sent, and then it counts as serving from its
   * start.
   */
  readonly successes: readonly number[] | undefined;
}

function phasesOf(changes: readonly Change[], { end, wasRunning, successes }: PhaseContext): Lifeline["phases"] {
  const deletedAt = changes.find(({ kind }) => kind === "deleted")?.at ?? Infinity;
  const starts = changes.flatMap(({ at, kind }, index): readonly (readonly [number, Phase | undefined])[] => {
    const next = changes[index + 1]?.at ?? end;
    if (kind === "exited") return [[at, at < deletedAt ? "backOff" : undefined]];
    if (kind !== "started") return [[at, kind === "deleted" ? "hook" : "stopping"]];
    const servesAt = successes === undefined ? at : Math.min(...successes.filter((time) => time >= at));
    return [[at, "starting"], ...(servesAt < next ? [[servesAt, "serving"] as const] : [])];
  });
  const all = [...(wasRunning ? [[0, "serving"] as const] : []), ...starts];
  return all.flatMap(([from, phase], index) => {
    const to = all[index + 1]?.[0] ?? end;
    return phase === undefined || to === from ? [] : [{ from, to, phase }];
  });
}

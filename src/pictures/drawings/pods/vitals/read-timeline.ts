// Reads one Pod's container during a run: its states, the results of its probes, and the requests that it served or
// failed. A `life` is what has happened to one Pod, and a customer stands for a few requests.
import type { LaneBar } from "../../general/lanes/model.ts";
import type { PodLife } from "../../reading/pod-life.ts";
import { type SampledRun, spansOf } from "../../reading/samples.ts";
import type { Span } from "../../sketch/model.ts";
import { type LifelinePhase, phasesOf } from "../lifelines/read-phases.ts";
import { probeRowsOf } from "../lifelines/read-probes.ts";
import type { VitalsGoal, VitalsPicture } from "./model.ts";
import { customersOf } from "./read-customers.ts";
import { readFaults } from "./read-faults.ts";

/** The drawing names a probe's mechanism only if it is not the usual `httpGet`. */
const NAMED_MECHANISMS = ["tcpSocket", "grpc", "exec"] as const;
const EMPTY_TIMELINE = { name: "", phases: [], kills: [], probes: [], customers: [], unready: [], goals: [] };

interface Subject {
  readonly lives: readonly PodLife[];
  /** The Pod to draw, if the run has one. */
  readonly life: PodLife | undefined;
  readonly goals?: readonly VitalsGoal[];
  /** The time for which customers are wanted. */
  readonly window?: Span | undefined;
  /** Whether the other Pod's bar also tells why it gets no requests. */
  readonly explainsSpare?: boolean;
}

export function readTimeline(run: SampledRun, subject: Subject): VitalsPicture {
  const { length } = run;
  const { lives, life, goals = [], window = { from: 0, to: length } } = subject;
  if (life === undefined) return { ...EMPTY_TIMELINE, length };
  const phases = withInitialBackOff(phasesOf(run, life), run, life);
  const starts = phases.filter(({ state }) => state === "starting").map(({ from }) => from);
  // A goal of this kind is a period in which no request may fail.
  const serveGoals = goals.filter(({ kind }) => kind === "serve");
  const customers = customersOf(run, life, { goals: serveGoals, phases, window });
  // A second Pod, the spare, is drawn only if it has got some of the requests.
  const hasOtherPodGotRequests = customers.some(({ pod }) => pod === "other");
  const spare = hasOtherPodGotRequests ? lives.find((other) => other !== life) : undefined;
  const liveness = life.pod.spec.containers[0]?.livenessProbe;
  return {
    length,
    name: chosenNameOf(life) ?? life.pod.spec.containers[0]?.name ?? "",
    phases,
    kills: life.sigterms,
    probes: probeRowsOf(run, life, starts),
    customers,
    unready: readinessSpansOf(run, life, { isReady: false }),
    goals,
    ...readFaults(run, phases),
    spare: spare && { name: chosenNameOf(spare), bars: spareBarsOf(run, spare, subject) },
    mechanism: NAMED_MECHANISMS.find((name) => liveness?.[name] !== undefined),
  };
}

function spareBarsOf(run: SampledRun, spare: PodLife, { explainsSpare = false }: Subject): readonly (Span | LaneBar)[] {
  const ready = readinessSpansOf(run, spare, { isReady: true });
  if (!explainsSpare) return ready;
  const unready = readinessSpansOf(run, spare, { isReady: false }).map((span): LaneBar => ({
    ...span,
    tone: "act",
    text: { key: "notReady" },
  }));
  const down = phasesOf(run, spare).flatMap(({ from, to, state }): readonly LaneBar[] => {
    if (state === "starting") return [{ from, to, tone: "wait", text: { key: "starting" } }];
    return state === "backOff" ? [{ from, to, tone: "bad", isHollow: true, text: "CrashLoopBackOff" }] : [];
  });
  return [...ready, ...unready, ...down];
}

/** A replica's name is random, and says nothing. */
function chosenNameOf({ name, pod }: PodLife): string | undefined {
  return pod.metadata.generateName === undefined ? name : undefined;
}

/**
 * Adds a first phase of back-off if the run begins in CrashLoopBackOff. `phasesOf` misses that phase, because it
 * recognizes a back-off by the exit before it, and this exit happened before the run.
 */
function withInitialBackOff(
  phases: readonly LifelinePhase[],
  run: SampledRun,
  { activityAt }: PodLife,
): readonly LifelinePhase[] {
  const [first] = run.samples;
  const status = first && activityAt(first)?.pod.status.containerStatuses?.[0];
  if (status?.state?.waiting?.reason !== "CrashLoopBackOff") return phases;
  const to = phases[0]?.from ?? run.length;
  // A container in back-off does not run, so it has no start time and no slow responses.
  return [{ state: "backOff", from: 0, to, startMillis: 0, slownessMillis: 0 }, ...phases];
}

/**
 * Lists the periods in which a Pod's container was ready, or in which it was not. The time in which it starts is in
 * neither list, because a Pod without a readiness probe counts as ready before it can serve.
 */
function readinessSpansOf(
  run: SampledRun,
  { activityAt }: PodLife,
  { isReady }: { readonly isReady: boolean },
): readonly Span[] {
  return spansOf(run, (sample) => {
    const { pod, container } = activityAt(sample) ?? {};
    const hasStarted = container !== undefined && container.state !== "starting";
    return hasStarted && pod?.status.containerStatuses?.[0]?.ready === isReady;
  });
}

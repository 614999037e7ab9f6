// Three ways to look at a Pod's termination.
import { isProxiedTo, pooledUntil, view, viewFacts } from "@workbook/engine";
import type { Picture } from "../../session/explorable.ts";
import type { PictureResult } from "../contract.ts";
import {
  livesOf,
  mostAffected,
  outcomeOfRequest,
  type PodLife,
  requestsOf,
  SIGKILL_EXIT_CODE,
} from "../reading/pod-life.ts";
import { type Sample, type SampledRun, secondsOf, spansOf } from "../reading/samples.ts";
import type { Span } from "../sketch/model.ts";
import { type Bar, FLIGHT_MILLIS, type Lane, type LanesPicture, type ServicePicture } from "./model.ts";

type Result = PictureResult<LanesPicture>;

/** A longer run is cropped to the seconds that matter. */
const WHOLE_RUN_MILLIS_MAX = 45_000;
const MARGIN_MILLIS = 3000;
const OTHER_PODS_MAX = 2;
/** Any client needs a moment to hear of new rules. */
const KEPT_MILLIS_MIN = 100;

/** The requests to the Pod that lost the most. Without any requests, this shows the shutdown. */
export function trafficLanes(run: SampledRun, picture?: Picture): Result {
  const sent = requestsOf(run);
  const life = mostAffected(
    livesOf(run),
    ({ ip, grace }) =>
      2 * sent.filter((request) => request.ip === ip && request.outcome !== "served").length +
      Number(grace !== undefined),
  );
  if (life === undefined || sent.length === 0) return shutdownLanes(run);
  const {
    grace,
    sigterms: [sigterm],
  } = life;
  // A lab's client may start late, and nothing is lost before that.
  const firstSent = sent[0]?.at ?? 0;
  const gaps = gapsOf(run, life).filter(({ to }) => to > firstSent);
  const requests = sent.filter(({ ip }) => ip === life.ip).map(outcomeOfRequest);
  const routed = spansOf(run, ({ world }) => isProxiedTo(world, life.ip));
  const routedUntil = routed.at(-1)?.to ?? run.length;
  const keptUntil = endOfConnections(run, life, routedUntil);
  const kept = keptUntil > routedUntil;
  const cropped = windowOf(run, gaps.at(-1) ?? servingAfterDeletion(life, kept ? keptUntil : sigterm));
  const hasScene = picture?.["scene"] === true;
  const window = {
    from: Math.max(cropped.from, Math.min(firstSent, cropped.to) - 1000),
    to: cropped.to - (hasScene ? FLIGHT_MILLIS : 0),
  };
  const traffic: readonly Bar[] = [
    ...routedBars(routed, life),
    { from: routedUntil, to: keptUntil, tone: "wait", text: { key: "stillConnected" }, note: { key: "ruleRemoved" } },
    {
      from: keptUntil,
      to: run.length,
      tone: "plain",
      isHollow: true,
      text: { key: kept ? "reconnected" : "rerouted" },
    },
  ];
  return {
    data: {
      window,
      service: hasScene ? serviceOf(run, life, { reroutedAt: routedUntil, keptUntil }) : undefined,
      lanes: [
        { title: { key: "trafficArrives" }, icon: "service", bars: traffic },
        { title: { key: "applicationListens" }, icon: "pod", bars: listeningBars(run, life) },
      ],
      marks: deletionMarks(life),
      grace,
      harm: { spans: harmOf(gaps, requests, { from: routedUntil, to: keptUntil }), text: { key: "requestsLost" } },
      requests: requests.filter(({ at }) => at >= window.from && at <= window.to),
      handle: grace && sigterm !== undefined ? { from: grace.from, to: sigterm, lane: 1, text: "SIGTERM" } : undefined,
    },
    facts: { firstSigterm: secondsOf(sigterm), kept },
    reveal: Math.min(1, (Math.max(keptUntil, sigterm ?? 0) - window.from) / (window.to - window.from) + 0.1),
  };
}

/** Open connections can bring requests after the rules have changed. */
function endOfConnections({ samples, origin }: SampledRun, { ip }: PodLife, reroutedAt: number): number {
  const end = Math.max(...samples.map(({ world }) => pooledUntil(world, ip))) - origin;
  return end - reroutedAt > KEPT_MILLIS_MIN ? end : reroutedAt;
}

/** Kept connections lose requests without any gap, from the first unfinished one until the connections end. */
function harmOf(gaps: readonly Span[], requests: NonNullable<LanesPicture["requests"]>, kept: Span): readonly Span[] {
  const first = requests.find(({ isOk }) => !isOk);
  if (gaps.length > 0 || first === undefined || kept.to === kept.from) return gaps;
  return [{ from: first.at, to: Math.max(first.at, kept.to) }];
}

function servingAfterDeletion({ grace }: PodLife, until: number | undefined): Span | undefined {
  return grace && { from: grace.from, to: until ?? grace.to };
}

function serviceOf(
  run: SampledRun,
  life: PodLife,
  times: Pick<ServicePicture, "reroutedAt" | "keptUntil">,
): ServicePicture {
  const sent = requestsOf(run);
  const others = livesOf(run).filter(({ ip }) => ip !== life.ip && sent.some((request) => request.ip === ip));
  const pods = [...others.slice(0, OTHER_PODS_MAX), life];
  return {
    pods: pods.map(({ name }) => name),
    requests: sent
      .map((request) => ({ ...outcomeOfRequest(request), pod: pods.findIndex(({ ip }) => ip === request.ip) }))
      .filter(({ pod }) => pod >= 0),
    deletedAt: life.grace?.from ?? run.length,
    sigtermAt: life.sigterms[0] ?? run.length,
    closedAt: spansOf(run, (sample) => isListening(life, sample)).at(-1)?.to ?? 0,
    ...times,
  };
}

function routedBars(routed: readonly Span[], { grace }: PodLife): readonly Bar[] {
  return routed.flatMap(({ from, to }): readonly Bar[] => {
    const deletedAt = Math.max(from, Math.min(to, grace?.from ?? to));
    return [
      { from, to: deletedAt, tone: "act", text: { key: "routed" } },
      { from: deletedAt, to, tone: "wait", text: { key: "stillRouted" }, note: { key: "lag" } },
    ];
  });
}

/** The two sequences that a deletion starts. */
export function raceLanes(run: SampledRun): Result {
  const life = deletedPod(run);
  if (life === undefined) return noLanes(run);
  const endpoint = spansOf(run, ({ world }) =>
    view(world).services.some(({ endpoints }) => endpoints.some(({ ip, isReady }) => ip === life.ip && isReady))
      ? "ready"
      : "notReady",
  );
  const rules = spansOf(run, ({ world }) => (isProxiedTo(world, life.ip) ? "routed" : "rerouted"));
  const gaps = gapsOf(run, life);
  const lanes: readonly Lane[] = [
    { title: { key: "application" }, icon: "pod", bars: listeningBars(run, life) },
    {
      title: { key: "endpoint" },
      icon: "object",
      bars: endpoint.map(({ value, ...span }) => ({
        ...span,
        tone: "plain",
        isHollow: value !== "ready",
        text: { key: value },
      })),
    },
    {
      title: "kube-proxy",
      icon: "service",
      bars: rules.flatMap(({ value, ...span }): readonly Bar[] =>
        value === "routed"
          ? routedBars([span], life)
          : [{ ...span, tone: "plain", isHollow: true, text: { key: value } }],
      ),
    },
  ];
  return {
    data: {
      window: windowOf(run, life.grace),
      lanes,
      marks: deletionMarks(life),
      harm: { spans: gaps.map((gap) => ({ ...gap, lanes: [] })), text: { key: "portClosed" } },
      arrows: rules.slice(1).map(({ from }) => ({ at: from, from: 1, to: 2, tone: "act" })),
    },
    facts: { gapSeconds: Math.round(gaps.reduce((sum, { from, to }) => sum + to - from, 0) / 100) / 10 },
  };
}

/** The grace period, above the processes that have to end within it. */
export function shutdownLanes(run: SampledRun): Result {
  const life = deletedPod(run);
  if (life?.grace === undefined) return noLanes(run);
  const { grace } = life;
  const exit = life.exits.find(({ at }) => at >= grace.from);
  const end = exit?.at ?? run.length;
  const sigterm = life.sigterms.find((at) => at >= grace.from) ?? end;
  const isKilled = exit?.code === SIGKILL_EXIT_CODE;
  const exitsAt = spansOf(run, (sample) => life.activityAt(sample)?.container?.exitsAt).at(-1)?.value;
  const neededUntil = endOfWork(run, exit, exitsAt);
  const bars: readonly Bar[] = [
    { from: 0, to: grace.from, tone: "good" },
    { from: grace.from, to: sigterm, tone: "good", text: { key: "hook" } },
    {
      from: sigterm,
      to: end,
      tone: "wait",
      text: { key: exitsAt === undefined ? "keepsRunning" : "stopping" },
      endsWell: exit && !isKilled,
    },
  ];
  const child: Bar = {
    from: 0,
    to: end,
    tone: "good",
    text: { key: exitsAt === undefined ? "noSignal" : "running" },
    endsWell: exit && !isKilled,
  };
  const [first = life.name, ...children] = programsOf(run, life, grace.from);
  const graceBars: readonly Bar[] = [
    {
      from: grace.from,
      to: Math.min(end, grace.to),
      tone: "leave",
      text: { key: "upTo", value: secondsOf(grace.to - grace.from) },
    },
    { from: end, to: grace.to, tone: "leave", isHollow: true, text: { key: "unused" } },
  ];
  return {
    data: {
      window: windowOf(run, { from: grace.from, to: neededUntil }),
      lanes: [
        { title: `${first} (PID\u00a01)`, icon: "process", bars },
        ...children.slice(0, 1).map((title): Lane => ({ title, icon: "process", bars: [child] })),
        { title: { key: "grace" }, icon: "clock", bars: graceBars },
      ],
      marks: [
        { at: sigterm, text: "SIGTERM", lane: 0 },
        ...(isKilled ? [{ at: end, text: "SIGKILL", tone: "bad" } as const] : []),
      ],
      harm: {
        spans: neededUntil > end ? [{ from: end, to: neededUntil, lanes: [0] }] : [],
        text: { key: "unfinished", value: secondsOf(neededUntil - end) },
      },
    },
    facts: { killed: isKilled, endsAfter: secondsOf(end - grace.from) },
  };
}

/** A killed process would have gone on until `exitsAt`. */
function endOfWork(run: SampledRun, exit: PodLife["exits"][number] | undefined, exitsAt: number | undefined): number {
  if (exit === undefined) return run.length;
  return exit.code === SIGKILL_EXIT_CODE && exitsAt !== undefined ? exitsAt - run.origin : exit.at;
}

function programsOf({ samples }: SampledRun, { name }: PodLife, before: number): readonly string[] {
  const sample = samples.findLast(({ at }) => at < before);
  const container = sample && viewFacts.pod(sample.world, name).pod?.containers.find(({ role }) => role === "app");
  return (container?.processes ?? []).map(({ command }) => command.replace(/\s[^]*/, "").replace(/.*\//, ""));
}

function deletedPod(run: SampledRun): PodLife | undefined {
  return livesOf(run).find(({ grace }) => grace !== undefined);
}

function noLanes(run: SampledRun): Result {
  return { data: { window: windowOf(run, undefined), lanes: [] } };
}

function windowOf({ length }: SampledRun, focus: Span | undefined): Span {
  if (focus === undefined || length <= WHOLE_RUN_MILLIS_MAX) return { from: 0, to: length };
  return { from: Math.max(0, focus.from - MARGIN_MILLIS), to: Math.min(length, focus.to + MARGIN_MILLIS) };
}

function deletionMarks({ grace }: PodLife): NonNullable<LanesPicture["marks"]> {
  return grace === undefined ? [] : [{ at: grace.from, text: { key: "podDeleted" } }];
}

function isListening(life: PodLife, sample: Sample): boolean {
  return life.activityAt(sample)?.container?.state === "serving";
}

function gapsOf(run: SampledRun, life: PodLife): readonly Span[] {
  return spansOf(run, (sample) => isProxiedTo(sample.world, life.ip) && !isListening(life, sample));
}

function listeningBars(run: SampledRun, life: PodLife): readonly Bar[] {
  const deletedAt = life.grace?.from ?? Infinity;
  const sigterm = life.sigterms.at(-1) ?? Infinity;
  const spans = spansOf(run, (sample) => {
    if (isListening(life, sample)) return sample.at >= deletedAt && sample.at < sigterm ? "hook" : "serving";
    const state = life.activityAt(sample)?.container?.state;
    if (sample.at < sigterm) return state;
    return state === undefined ? "exited" : "stopping";
  });
  return spans.map(({ value, ...span }) => {
    const isOpen = value === "serving" || value === "hook";
    return { ...span, tone: isOpen ? "good" : "plain", isHollow: !isOpen, text: { key: value } };
  });
}

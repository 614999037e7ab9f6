// Reads the lanes drawing for `show: handover`. It shows a run through the one Pod that fares worst as it
// leaves a Service (leaving.ts) or joins it (joining.ts). With the option `endpoints`, it shows a whole rollout instead
// (rollout.ts).
// A `life` is what has happened to one Pod during the run. Its `grace` period begins when it is deleted.
import { type RequestView, view } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { Run } from "../../contract.ts";
import {
  livesOf,
  mostAffected,
  type Outcome,
  outcomeOfRequest,
  type PodLife,
  requestsOf,
  SIGKILL_EXIT_CODE,
} from "../../reading/pod-life.ts";
import { countFrom, type SampledRun } from "../../reading/samples.ts";
import { type Handover, type HandoverLanes, LANE } from "./handover-model.ts";
import { joiningLanes } from "./joining.ts";
import { leavingLanes } from "./leaving.ts";
import type { LanesPicture, LanesResult } from "./model.ts";
import { rolloutFacts, rolloutLanes } from "./rollout.ts";
import { routingOf } from "./routing.ts";
import { shutdownFacts, shutdownOf } from "./shutdown.ts";
import { noLanes } from "./termination.ts";

/** Ranks Pods that have lost equally many requests. A lost request scores 1, so each of these is less than that. */
const TIE_BREAKERS = {
  deletedWithoutCleanExit: 0.8,
  gotNoRequests: 0.6,
  deleted: 0.4,
  startedInRun: 0.2,
};

/** A request that was sent this shortly before the deletion may still be in progress. */
const IN_FLIGHT_MILLIS = 50;

export function handoverLanes(
  run: SampledRun,
  options: PictureOptions["lanes"],
  { isSolved, sight, figure }: Run,
): LanesResult {
  const sent = requestsOf(run);
  const worstPod = mostAffected(livesOf(run), (life) => scoreOf(run, life, sent));
  const lastSample = run.samples.at(-1);
  if (worstPod === undefined || lastSample === undefined) return noLanes(run);
  // `sent` may leave out some of a fast client's requests, so the total comes from the counters that the checks read.
  const lostByAllPods = view(lastSample.world).traffic.reduce((sum, { failed }) => sum + failed, 0);
  const showsRollout = options.endpoints !== undefined;
  if (showsRollout) {
    const picture = rolloutLanes(run, options, lostByAllPods);
    return { data: { ...picture, isMet: isSolved }, facts: rolloutFacts(picture) };
  }

  const { requests, ...followed } = followPod(run, worstPod, sent);
  const handover: Handover = {
    ...followed,
    options,
    sight,
    isSolved: isSolved === true,
    lostByAllPods,
    ownLosses: requests.filter(({ isOk }) => !isOk),
  };
  const { grace } = followed.life;
  const lanes = grace === undefined ? joiningLanes(handover) : leavingLanes(handover, grace);
  const picture = { ...withRequests(lanes, requests, handover), isMet: isSolved };
  return {
    data: figure === undefined ? picture : asFigure(picture),
    facts: grace === undefined ? {} : shutdownFacts(shutdownOf(followed.run, followed.life, grace)),
  };
}

/**
 * A chapter's figure sets no task, so it outlines no goal. One with orders is about those, and leaves out the requests
 * and their lane unless one fails, because a smiling crowd would say that all is well.
 */
function asFigure({ goal: _goal, ...picture }: LanesPicture): LanesPicture {
  const { story, lanes, handle } = picture;
  if (story?.orders === undefined || story.lost > 0) return picture;
  const { requests: _requests, ...rest } = picture;
  return {
    ...rest,
    lanes: lanes.slice(LANE.pod),
    ...(handle && { handle: { ...handle, lane: 0 } }),
    story: { ...story, customers: undefined },
  };
}

/** Ranks a Pod by how badly it fares: its lost requests first, and then what else has happened to it. */
function scoreOf(run: SampledRun, life: PodLife, sent: readonly RequestView[]): number {
  const own = requestsTo(life, sent);
  const lost = own.filter(({ outcome }) => outcome !== "served").length;
  const isDeleted = life.grace !== undefined;
  const hasExitedCleanly = life.exits.some(({ code }) => code !== SIGKILL_EXIT_CODE);
  if (isDeleted) return lost + (hasExitedCleanly ? TIE_BREAKERS.deleted : TIE_BREAKERS.deletedWithoutCleanExit);
  if (own.length === 0) return TIE_BREAKERS.gotNoRequests;
  const hasRunThroughout = run.samples.every((sample) => life.activityAt(sample)?.container !== undefined);
  return lost + (hasRunThroughout ? 0 : TIE_BREAKERS.startedInRun);
}

/** Collects the facts about one Pod, with all times counted from its deletion, or else from its creation. */
export function followPod(
  wholeRun: SampledRun,
  pod: PodLife,
  sent: readonly RequestView[],
): Pick<Handover, "run" | "life" | "routing"> & { readonly requests: readonly Outcome[] } {
  const deletedAt = pod.grace?.from;
  const createdAt = wholeRun.samples.find((sample) => pod.activityAt(sample) !== undefined)?.at;
  const zero = deletedAt ?? createdAt ?? 0;
  const run = countFrom(wholeRun, zero);
  // A life holds times too, so it is read again from the shifted run.
  const life = livesOf(run).find(({ name }) => name === pod.name) ?? pod;
  const requests = requestsTo(life, sent).map((request) => outcomeOfRequest({ ...request, at: request.at - zero }));
  return { run, life, routing: routingOf(run, life), requests };
}

/**
 * Adds the Pod's requests in three places: as dots on the lanes, as customers' faces in the `story`, which is the
 * animation above the lanes, and as a count on the `harm`, which is the period that is shaded red.
 */
function withRequests(
  { story, lossSpans, ...picture }: HandoverLanes,
  requests: readonly Outcome[],
  handover: Handover,
): LanesPicture {
  const onAxis = requests.filter(({ at }) => at >= picture.window.from && at <= picture.window.to);
  // Time 0 is the Pod's deletion or creation. The animation leaves out the requests that were over by then.
  const wasServedEarlier = ({ at, isOk }: Outcome): boolean => isOk && at < -IN_FLIGHT_MILLIS;
  return {
    ...picture,
    story: { ...story, customers: onAxis.filter((request) => !wasServedEarlier(request)) },
    requests: onAxis,
    harm: { spans: lossSpans, text: { key: lossLabelOf(handover), value: handover.lostByAllPods } },
  };
}

/** Chooses the words for the count of lost requests. Keep-alive connections lose theirs when the application exits. */
function lossLabelOf({ routing, lostByAllPods, ownLosses }: Handover): "lostAtExit" | "lostInAll" | "lost" {
  if (routing.hasKeptConnections) return "lostAtExit";
  const haveOtherPodsLost = lostByAllPods !== ownLosses.length;
  return haveOtherPodsLost ? "lostInAll" : "lost";
}

function requestsTo(life: PodLife, sent: readonly RequestView[]): readonly RequestView[] {
  return sent.filter(({ ip }) => ip !== undefined && ip === life.ip);
}

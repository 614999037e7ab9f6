// What happened to each Pod of a run, and to the requests that were sent meanwhile.
import { type PodActivity, type RequestView, viewFacts } from "@workbook/engine";
import type { Span } from "../sketch/model.ts";
import type { Sample, SampledRun } from "./samples.ts";

export interface PodLife {
  readonly name: string;
  readonly ip: string | undefined;
  /** The last version of the object. */
  readonly pod: PodActivity["pod"];
  readonly activityAt: (sample: Sample) => PodActivity | undefined;
  /** Begins at the Pod's deletion. */
  readonly grace: Span | undefined;
  readonly sigterms: readonly number[];
  readonly exits: readonly { readonly at: number; readonly code: number }[];
}

export interface Outcome {
  readonly at: number;
  readonly isOk: boolean;
}

export const SIGKILL_EXIT_CODE = 137;
/** Shorter than the time for which the cluster view keeps a request. */
const REQUEST_STEP_MILLIS = 2000;

/** In the order in which the Pods appear. */
export function livesOf({ samples, lines }: SampledRun): readonly PodLife[] {
  const latest = new Map(samples.flatMap(({ pods }) => pods.map(({ pod }) => [pod.metadata.uid, pod] as const)));
  return [...latest].map(([uid, pod]) => {
    const activityAt = (sample: Sample): PodActivity | undefined => activitiesByUid(sample).get(uid);
    const activities = samples.map(activityAt);
    const containers = new Set<unknown>(activities.flatMap((activity) => activity?.container?.id ?? []));
    // A signal's line does not name its container, but the kubelet's call that caused it does.
    const calls = new Set(lines.filter(({ facts }) => containers.has(facts?.["id"])).map(({ id }) => id));
    const [grace] = samples.flatMap(({ at }, index) => {
      const seconds = activities[index]?.pod.metadata.deletionGracePeriodSeconds;
      return seconds === undefined ? [] : [{ from: at, to: at + seconds * 1000 }];
    });
    return {
      name: pod.metadata.name,
      ip: activities.map((activity) => activity?.pod.status.podIP).find(Boolean),
      pod,
      activityAt,
      grace,
      sigterms: lines
        .filter(
          ({ reason, cause, facts }) => reason === "SignalSent" && facts?.["signal"] === "TERM" && calls.has(cause),
        )
        .map(({ at }) => at),
      exits: lines
        .filter(({ reason, facts }) => reason === "ContainerExited" && containers.has(facts?.["id"]))
        .map(({ at, facts }) => ({ at, code: Number(facts?.["exitCode"]) })),
    };
  });
}

const indexes = new WeakMap<Sample["pods"], ReadonlyMap<string, PodActivity>>();

/** Every Pod is looked up in every sample, and a run may have hundreds of Pods, so each sample is indexed once. */
function activitiesByUid({ pods }: Sample): ReadonlyMap<string, PodActivity> {
  const index = indexes.get(pods) ?? new Map(pods.map((activity) => [activity.pod.metadata.uid, activity]));
  indexes.set(pods, index);
  return index;
}

/** The first Pod with the highest score. */
export function mostAffected(lives: readonly PodLife[], scoreOf: (life: PodLife) => number): PodLife | undefined {
  const scored = lives.map((life) => ({ life, score: scoreOf(life) }));
  return scored.toSorted((a, b) => b.score - a.score)[0]?.life;
}

/** A client that sends more than 14 requests a second is sampled. */
export function requestsOf({ samples, origin }: SampledRun): readonly RequestView[] {
  const worlds = new Map(samples.map(({ at, world }) => [Math.floor(at / REQUEST_STEP_MILLIS), world]));
  const seen = [...worlds.values()].flatMap((world) => viewFacts.cluster(world).requests);
  return [...new Map(seen.map((request) => [request.id, request])).values()]
    .filter(({ at }) => at >= origin)
    .map((request) => ({ ...request, at: request.at - origin }))
    .toSorted((a, b) => a.at - b.at);
}

export function outcomeOfRequest({ at, outcome }: RequestView): Outcome {
  return { at, isOk: outcome === "served" };
}

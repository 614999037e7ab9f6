import { apiRule, ruleFailure } from "../../../checks/objects.ts";
import { probesIn } from "../../../checks/probe-settings.ts";
import { type StopSettings, stopSettingsIn } from "./stop-settings.ts";
import type { ApiRule, Failure } from "../../../model/lab.ts";
import { phrase } from "../../../model/phrase.ts";

/** A delayed kube-proxy receives an update after 2 s, and may wait another second between two syncs. */
const PAUSE_SECONDS_MIN = 3;
/** Source: the task: the rollout is over within 3 minutes. */
const ROLLOUT_SECONDS_MAX = 180;
const REPLICAS = 4;

/** Versions of this lab's checks that read only API objects. */
export const onApi: Readonly<Record<string, ApiRule>> = {
  "no-lost": apiRule([{ plural: "deployments", name: "web" }], (read) => {
    // Until its startup probe has succeeded, a Pod is not ready either.
    const { readiness, startup } = probesIn(read, "web");
    if (readiness === undefined && startup === undefined) return ruleFailure("no-lost/no-readiness");
    return checkPreStopPause(stopSettingsIn(read, "web"));
  }),
  "in-time": stopSettingsRule(({ preStopSeconds, graceSeconds }) => {
    const seconds = Math.min(preStopSeconds, graceSeconds);
    return seconds < ROLLOUT_SECONDS_MAX ? undefined : ruleFailure("in-time/fields", { seconds });
  }),
  "never-fewer": stopSettingsRule(({ strategy, maxUnavailable }) => {
    if (strategy === "Recreate") return ruleFailure("never-fewer/fields", { maxUnavailable: phrase("recreate") });
    return resolveMaxUnavailable(maxUnavailable) === 0
      ? undefined
      : ruleFailure("never-fewer/fields", { maxUnavailable });
  }),
};

function stopSettingsRule(judge: (stop: StopSettings) => Failure | undefined): ApiRule {
  return apiRule([{ plural: "deployments", name: "web" }], (read) => judge(stopSettingsIn(read, "web")));
}

/** A percentage is rounded down. Source: pkg/controller/deployment/util, ResolveFenceposts. */
function resolveMaxUnavailable(maxUnavailable: number | string): number {
  if (typeof maxUnavailable === "number") return maxUnavailable;
  return Math.floor((Number(maxUnavailable.replace("%", "")) * REPLICAS) / 100);
}

/**
 * Checks that the preStop hook pauses long enough. A hook of unknown duration is assumed to use the whole grace period.
 */
function checkPreStopPause({ preStop, preStopSeconds, graceSeconds }: StopSettings): Failure | undefined {
  if (preStop === undefined) return ruleFailure("no-lost/no-pause", {}, "termination/endpoint-before-signal");
  const seconds = preStopSeconds === 0 && preStop !== "sleep" ? graceSeconds : Math.min(preStopSeconds, graceSeconds);
  return seconds < PAUSE_SECONDS_MIN ? ruleFailure("no-lost/short-pause", { seconds }) : undefined;
}

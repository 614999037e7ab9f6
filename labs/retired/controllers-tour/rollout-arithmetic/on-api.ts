import { apiRule, ruleFailure } from "../../../checks/objects.ts";
import { templateIn } from "../../../checks/template.ts";
import type { ApiRule, Failure } from "../../../model/lab.ts";
import { SURGE_MAX, ROLLOUT_SECONDS_MAX, READY_MIN } from "./task.ts";

/** How long a new Pod takes until the Deployment counts it: a second to start, and `minReadySeconds`. */
const STEP_SECONDS = 11;

interface RolloutLimits {
  readonly replicas: number;
  readonly surge: number;
  readonly unavailable: number;
}

/** The learner must solve the task with the strategy, and leave these fields unchanged. */
export const sameApp: ApiRule = apiRule([{ plural: "deployments", name: "web" }], (read) => {
  const { replicas, minReadySeconds } = (read({ plural: "deployments", name: "web" }) as Deployment).spec ?? {};
  const image = templateIn(read, "web").containers?.[0]?.image;
  const isSame = replicas === 5 && minReadySeconds === 10 && image === "workbook.example/web-app:1.0";
  return isSame ? undefined : ruleFailure("same-app");
});

/** The checks that can be judged from the manifest alone. */
export const onApi: Readonly<Record<string, ApiRule>> = {
  "same-app": sameApp,
  room: strategyRule(({ replicas, surge }) =>
    surge <= SURGE_MAX ? undefined : ruleFailure("room/fields", { replicas, surge }),
  ),
  customers: strategyRule(({ replicas, unavailable }) => {
    const needed = READY_MIN[replicas] ?? replicas;
    return replicas - unavailable >= needed
      ? undefined
      : ruleFailure("customers/fields", { replicas, unavailable, needed });
  }),
  "in-time": strategyRule(({ replicas, surge, unavailable }) => {
    const seconds = Math.ceil(replicas / (surge + unavailable)) * STEP_SECONDS;
    return seconds <= ROLLOUT_SECONDS_MAX ? undefined : ruleFailure("in-time/fields", { replicas, seconds });
  }),
};

interface Deployment {
  readonly spec?: {
    readonly replicas?: number;
    readonly minReadySeconds?: number;
    readonly strategy?: {
      readonly type?: string;
      readonly rollingUpdate?: { readonly maxSurge?: number | string; readonly maxUnavailable?: number | string };
    };
  };
}

/** Resolves the strategy for 3 and for 5 replicas, and returns the first failure. */
function strategyRule(judge: (limits: RolloutLimits) => Failure | undefined): ApiRule {
  return apiRule([{ plural: "deployments", name: "web" }], (read) => {
    const { type, rollingUpdate } = (read({ plural: "deployments", name: "web" }) as Deployment).spec?.strategy ?? {};
    return [3, 5].flatMap((replicas) => {
      if (type === "Recreate") return judge({ replicas, surge: 0, unavailable: replicas }) ?? [];
      // Source: pkg/controller/deployment/util, ResolveFenceposts: one is rounded up, the other down.
      const surge = Math.ceil(resolveIntOrPercent(rollingUpdate?.maxSurge, replicas));
      const unavailable = Math.floor(resolveIntOrPercent(rollingUpdate?.maxUnavailable, replicas));
      return judge({ replicas, surge, unavailable: surge + unavailable === 0 ? 1 : unavailable }) ?? [];
    })[0];
  });
}

function resolveIntOrPercent(value: number | string = "25%", replicas: number): number {
  return typeof value === "number" ? value : (Number(value.replace("%", "")) * replicas) / 100;
}

import { apiRule, ruleFailure } from "../../../checks/objects.ts";
import { maxDetectionSeconds, type Probes, type ProbeSettings, probesIn } from "../../../checks/probe-settings.ts";
import type { ApiRule, Failure, ObjectReader } from "../../../model/lab.ts";
import { detectionSeconds, extraGraceSeconds, graceSecondsOf } from "../worst-case.ts";

/** The only path that answers without the database. Source: the image api-with-database. */
const DATABASE_FREE_PATH = /^\/?livez\b/;
/** The shortest outage of the lab. */
const OUTAGE_SECONDS_MIN = 90;
/** Source: the task: out of the Service within 30 s, back within 10 s, a hang over within 60 s. */
const REMOVAL_SECONDS = 30;
const RECOVERY_SECONDS = 10;
const DEADLOCK_SECONDS = 60;
/** Source: the task: an outage of up to 150 s, and a hang after the container's first minute. */
const OUTAGE_SECONDS = 150;
const FIRST_HANG_SECONDS = 60;

function probeRule(judge: (probes: Probes, read: ObjectReader) => Failure | undefined): ApiRule {
  return apiRule([{ plural: "deployments", name: "api" }], (read) => judge(probesIn(read, "api"), read));
}

function dependsOnDatabase({ mechanism, path }: ProbeSettings): boolean {
  return mechanism === "httpGet" && !DATABASE_FREE_PATH.test(path);
}

function budgetOf({ initialDelaySeconds, periodSeconds, failureThreshold }: ProbeSettings): number {
  return initialDelaySeconds + periodSeconds * failureThreshold;
}

/** A container that starts as the outage begins is killed, unless its startup budget outlasts the outage. */
export function checkStartupSurvivesOutage(read: ObjectReader): Failure | undefined {
  const { startup } = probesIn(read, "api");
  if (startup === undefined || !dependsOnDatabase(startup)) return undefined;
  const budgetSeconds = budgetOf(startup);
  if (budgetSeconds >= OUTAGE_SECONDS) return undefined;
  return ruleFailure(
    "no-restarts/startup",
    { path: startup.path, budgetSeconds },
    "probes/liveness-checks-dependencies",
  );
}

/** Checks the worst-case time to kill a hung container, including the initial delay and any longer grace period. */
export function checkHangKilledInTime(read: ObjectReader): Failure | undefined {
  const { liveness, startup } = probesIn(read, "api");
  if (liveness === undefined) return undefined;
  // In a container that starts during the outage, such a startup probe keeps the liveness probe from running.
  if (
    startup !== undefined &&
    dependsOnDatabase(startup) &&
    budgetOf(startup) > FIRST_HANG_SECONDS + DEADLOCK_SECONDS
  ) {
    return ruleFailure("deadlock-seen/startup", { path: startup.path, budgetSeconds: budgetOf(startup) });
  }
  const graceSeconds = liveness.graceSeconds ?? graceSecondsOf(read, "api");
  const seconds = detectionSeconds(liveness, FIRST_HANG_SECONDS) + extraGraceSeconds(graceSeconds);
  return seconds <= DEADLOCK_SECONDS ? undefined : ruleFailure("deadlock-seen/fields", { seconds });
}

/** Versions of this lab's checks that read only API objects. */
export const onApi: Readonly<Record<string, ApiRule>> = {
  "no-restarts": probeRule(({ liveness }, read) => {
    const isKilled =
      liveness !== undefined && dependsOnDatabase(liveness) && maxDetectionSeconds(liveness) < OUTAGE_SECONDS_MIN;
    if (!isKilled) return checkStartupSurvivesOutage(read);
    return ruleFailure("no-restarts/fields", { path: liveness.path }, "probes/liveness-checks-dependencies");
  }),
  withheld: probeRule(({ readiness }) => {
    if (readiness === undefined) return ruleFailure("withheld/none", {}, "probes/service-knows-health");
    const isFastEnough = maxDetectionSeconds(readiness) <= REMOVAL_SECONDS + readiness.timeoutSeconds;
    if (readiness.mechanism === "exec" || (dependsOnDatabase(readiness) && isFastEnough)) return undefined;
    return ruleFailure("withheld/fields", { seconds: maxDetectionSeconds(readiness) });
  }),
  "errors-end": probeRule(({ readiness }) => {
    const returnSeconds = readiness === undefined ? 0 : readiness.successThreshold * readiness.periodSeconds;
    return returnSeconds <= RECOVERY_SECONDS ? undefined : ruleFailure("errors-end/fields", { returnSeconds });
  }),
  "deadlock-seen": probeRule(({ liveness }, read) => {
    if (liveness === undefined) return ruleFailure("no-liveness", { pod: "api" }, "probes/repairs-everything");
    const { failureThreshold } = liveness;
    const patienceSeconds = maxDetectionSeconds(liveness);
    if (patienceSeconds > DEADLOCK_SECONDS) {
      return ruleFailure("too-patient", { pod: "api", failureThreshold, patienceSeconds }, "probes/patience-is-free");
    }
    return liveness.mechanism === "tcpSocket" ? ruleFailure("deadlock-seen/port", {}) : checkHangKilledInTime(read);
  }),
};

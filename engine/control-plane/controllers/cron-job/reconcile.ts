// After kubernetes v1.36 pkg/controller/cronjob/cronjob_controllerv2.go, utils.go; time zones: see zone.ts.
import type { CronJob, Job, ObjectReference } from "../../../api/generated/stored.ts";
import { dateText } from "../../../foundations/formats/date-text.ts";
import { controllerOf, type Named } from "../../../api/object.ts";
import { createRequest, deleteRequest, getRequest, updateRequest } from "../../../api-client/requests.ts";
import { type Controller, watch } from "../controller.ts";
import { dateOf, parseDate, printDate } from "../library/dates.ts";
import { edit } from "../library/edit.ts";
import { controllerReference, isNamespaceTerminating, type OwnerKind } from "../library/pod-control.ts";
import { isDeleting } from "../library/pods.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  objectOf,
  recordEvent,
  retry,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { cronJobs, jobs } from "../library/watched.ts";
import { nextTime } from "./schedule.ts";
import { printLocalTime, UTC, type Zone, zoneNamed } from "./zone.ts";
import { parseSchedule, type Schedule } from "../../../foundations/formats/cron.ts";

const CRON_JOB: OwnerKind = { apiVersion: "batch/v1", kind: "CronJob" };

/**
 * Wakes slightly after the scheduled time, so that the Job is certainly due. Source: cronjob_controllerv2.go
 * nextScheduleDelta.
 */
export const SCHEDULE_DELTA_MILLIS = 100;

const GO_RFC1123Z = "%a, %d %b %Y %H:%M:%S +0000";

/** Creates Jobs on a schedule. */
export const cronJob: Controller<null> = {
  name: "cron-job",
  identity: "cronjob-controller",
  workers: 5,
  memory: null,
  watches: [
    watch(cronJobs, ({ before, after, key }, situation) => {
      const isRescheduled =
        before !== undefined &&
        after !== undefined &&
        (before.spec.schedule !== after.spec.schedule || before.spec.timeZone !== after.spec.timeZone);
      const zoned = isRescheduled ? zonedScheduleOf(after) : undefined;
      if (!isRescheduled || zoned === undefined || typeof zoned === "string") return { keys: [key] };
      return { keys: [{ key, afterMillis: waitMillis(after, zoned, dateOf(situation)) }] };
    }),
    watch(jobs, ({ before, after }) => ({ keys: [...new Set([...ownersOf(before), ...ownersOf(after)])] })),
  ],
  sync: syncCronJob,
};

function ownersOf(job: Job | undefined): readonly string[] {
  const reference = job === undefined ? undefined : controllerOf(job);
  return reference?.kind === "CronJob" ? [`${job?.metadata.namespace ?? ""}/${reference.name}`] : [];
}

interface ZonedSchedule {
  readonly schedule: Schedule;
  readonly zone: Zone;
}

/** Parses the schedule and time zone. Returns an error message if either is invalid. */
function zonedScheduleOf(cron: CronJob): ZonedSchedule | string {
  const { schedule, timeZone } = cron.spec;
  const zone = timeZone === undefined ? UTC : zoneNamed(timeZone);
  if (zone === undefined) return `invalid timeZone: "${timeZone ?? ""}": unknown time zone ${timeZone ?? ""}`;
  const parsed = parseSchedule(schedule);
  return typeof parsed === "string" ? `unparseable schedule: "${schedule}" : ${parsed}` : { schedule: parsed, zone };
}

/** The mutable state of one sync. `cron` accumulates the status changes. */
interface CronSyncState {
  cron: CronJob;
  isChanged: boolean;
  readonly date: number;
}

/** The delay until the next sync, undefined if none is needed, or an error. */
type NextSync = number | undefined | { readonly failure: string };

function* syncCronJob(key: string, situation: ControllerContext<null>): Sync {
  const { lister } = situation;
  const found = lister.get(cronJobs, key);
  if (found === undefined) return DONE;
  const { uid, namespace, name } = found.metadata;
  const children = lister.by(jobs, "controller", uid);
  const state: CronSyncState = { cron: found, isChanged: false, date: dateOf(situation) };
  yield* cleanUp(state, children);
  const next = yield* reconcileSchedule(state, children);
  if (state.isChanged) {
    const target = { resource: cronJobs.resource, namespace, name, subresource: "status" };
    const response = yield* send(updateRequest(target, { ...CRON_JOB, ...state.cron }));
    if (!isSuccess(response)) return retry(errorMessageOf(response));
  }
  if (typeof next === "object") return retry(next.failure);
  if (next !== undefined) yield* requeueAfter(key, next);
  return DONE;
}

function finishedType(job: Job): string | undefined {
  return job.status?.conditions?.find(
    ({ type, status }) => (type === "Complete" || type === "Failed") && status === "True",
  )?.type;
}

/** Deletes finished jobs beyond the history limits, the oldest first. */
function* cleanUp(state: CronSyncState, children: readonly Job[]): Sync<void> {
  const { successfulJobsHistoryLimit, failedJobsHistoryLimit } = state.cron.spec;
  for (const [type, limit] of [
    ["Complete", successfulJobsHistoryLimit],
    ["Failed", failedJobsHistoryLimit],
  ] as const) {
    if (limit === undefined) continue;
    const finished = children
      .filter((job) => finishedType(job) === type)
      .toSorted((one, other) => (parseDate(one.status?.startTime) ?? 0) - (parseDate(other.status?.startTime) ?? 0));
    for (const job of finished.slice(0, Math.max(0, finished.length - limit))) yield* deleteJob(state, job);
  }
}

function* deleteJob(state: CronSyncState, job: Job): Sync<boolean> {
  const { namespace, name, uid } = job.metadata;
  const target = { resource: jobs.resource, namespace, name };
  const response = yield* send(deleteRequest(target, { propagationPolicy: "Background" }));
  if (!isSuccess(response)) {
    const message = `Deleted job: ${errorMessageOf(response)}`;
    yield* recordEvent({ object: state.cron, type: "Warning", reason: "FailedDelete", message });
    return false;
  }
  setActive(
    state,
    (state.cron.status?.active ?? []).filter((reference) => reference.uid !== uid),
  );
  yield* recordEvent({
    object: state.cron,
    type: "Normal",
    reason: "SuccessfulDelete",
    message: `Deleted job ${name}`,
  });
  state.isChanged = true;
  return true;
}

function setActive(state: CronSyncState, active: readonly ObjectReference[]): void {
  const status = edit(state.cron.status ?? {}, { active: active.length === 0 ? undefined : active });
  state.cron = { ...state.cron, status };
}

/** Updates the status from the Jobs, starts a Job if one is due, and returns when to sync again. */
function* reconcileSchedule(state: CronSyncState, children: readonly Job[]): Sync<NextSync> {
  yield* updateStatusFromJobs(state, children);
  const missing = yield* dropMissing(state, children);
  if (missing !== undefined) return missing;
  const { cron, date } = state;
  if (isDeleting(cron)) return undefined;
  const zoned = zonedScheduleOf(cron);
  if (typeof zoned === "string") {
    const reason = zoned.startsWith("invalid timeZone") ? "UnknownTimeZone" : "UnparseableSchedule";
    yield* recordEvent({ object: cron, type: "Warning", reason, message: zoned });
    return undefined;
  }
  if (cron.spec.suspend === true) return undefined;
  const due = mostRecentScheduleTime(cron, zoned, { date, honoursDeadline: true });
  if (due.isNever) {
    const message = `invalid schedule: ${cron.spec.schedule} : time difference between two schedules is less than 1 second`;
    yield* recordEvent({ object: cron, type: "Warning", reason: "InvalidSchedule", message });
    return undefined;
  }
  const nextDelay = (): number => waitMillis(state.cron, zoned, date);
  if (due.time === undefined) return nextDelay();
  if (due.isTooMany) {
    const message = "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew";
    yield* recordEvent({ object: cron, type: "Warning", reason: "TooManyMissedTimes", message });
  }
  const { startingDeadlineSeconds } = cron.spec;
  if (startingDeadlineSeconds !== undefined && due.time + startingDeadlineSeconds * 1000 < date) {
    const message = `Missed scheduled time to start a job: ${dateText(GO_RFC1123Z, due.time)}`;
    yield* recordEvent({ object: cron, type: "Warning", reason: "MissSchedule", message });
    return nextDelay();
  }
  return yield* startJob(state, due.time, nextDelay);
}

function* updateStatusFromJobs(state: CronSyncState, children: readonly Job[]): Sync<void> {
  for (const job of children) {
    const active = state.cron.status?.active ?? [];
    const isListed = active.some(({ uid }) => uid === job.metadata.uid);
    const finished = finishedType(job);
    if (finished === undefined) {
      if (!isListed) yield* checkUnexpectedJob(state, job);
      continue;
    }
    if (isListed) yield* removeFinishedJob(state, job, finished);
    if (finished === "Complete") recordSuccess(state, job);
  }
}

/** Removes a finished Job from `status.active`. */
function* removeFinishedJob(state: CronSyncState, job: Job, finished: string): Sync<void> {
  const { name, uid } = job.metadata;
  setActive(
    state,
    (state.cron.status?.active ?? []).filter((reference) => reference.uid !== uid),
  );
  state.isChanged = true;
  const message = `Saw completed job: ${name}, condition: ${finished}`;
  yield* recordEvent({ object: state.cron, type: "Normal", reason: "SawCompletedJob", message });
}

/**
 * Warns about a running Job that is not in `status.active`, after checking that the cached CronJob is not merely stale.
 */
function* checkUnexpectedJob(state: CronSyncState, job: Job): Sync<void> {
  const { namespace, name, uid } = job.metadata;
  const target = { resource: cronJobs.resource, namespace, name: state.cron.metadata.name };
  const fresh = yield* send(getRequest(target));
  const latest = isSuccess(fresh) ? objectOf<CronJob>(fresh) : undefined;
  if (latest?.status?.active?.some((reference) => reference.uid === uid) === true) {
    state.cron = latest;
    return;
  }
  const message = `Saw a job that the controller did not create or forgot: ${name}`;
  yield* recordEvent({ object: state.cron, type: "Warning", reason: "UnexpectedJob", message });
}

function recordSuccess(state: CronSyncState, job: Job): void {
  const { completionTime } = job.status ?? {};
  const { lastSuccessfulTime } = state.cron.status ?? {};
  if (completionTime === undefined) return;
  if (lastSuccessfulTime !== undefined && (parseDate(completionTime) ?? 0) <= (parseDate(lastSuccessfulTime) ?? 0))
    return;
  state.cron = { ...state.cron, status: { ...state.cron.status, lastSuccessfulTime: completionTime } };
  state.isChanged = true;
}

function* dropMissing(state: CronSyncState, children: readonly Job[]): Sync<{ readonly failure: string } | undefined> {
  for (const reference of state.cron.status?.active ?? []) {
    if (children.some(({ metadata }) => metadata.uid === reference.uid)) continue;
    const target = { resource: jobs.resource, namespace: reference.namespace ?? "", name: reference.name ?? "" };
    const response = yield* send(getRequest(target));
    if (isSuccess(response)) continue;
    if (response.code !== 404) return { failure: errorMessageOf(response) };
    const message = `Active job went missing: ${reference.name ?? ""}`;
    yield* recordEvent({ object: state.cron, type: "Normal", reason: "MissingJob", message });
    setActive(
      state,
      (state.cron.status?.active ?? []).filter(({ uid }) => uid !== reference.uid),
    );
    state.isChanged = true;
  }
  return undefined;
}

function* startJob(state: CronSyncState, time: number, nextDelay: () => number): Sync<NextSync> {
  const { cron } = state;
  const { namespace } = cron.metadata;
  const job = jobOf(cron, time);
  const active = cron.status?.active ?? [];
  const isProcessed =
    active.some(({ name }) => name === job.metadata.name) || parseDate(cron.status?.lastScheduleTime) === time;
  if (isProcessed) return nextDelay();
  if (cron.spec.concurrencyPolicy === "Forbid" && active.length > 0) {
    const message = "Not starting job because prior execution is running and concurrency policy is Forbid";
    yield* recordEvent({ object: cron, type: "Normal", reason: "JobAlreadyActive", message });
    return nextDelay();
  }
  if (cron.spec.concurrencyPolicy === "Replace") {
    const failure = yield* stopActive(state, namespace);
    if (failure !== undefined) return failure;
  }
  const created = yield* createJob(state, job, time);
  if (created === undefined) return undefined;
  if ("failure" in created) return created;
  listAsActive(state, created, time);
  return nextDelay();
}

function* createJob(
  state: CronSyncState,
  job: Named<Job>,
  time: number,
): Sync<Job | { readonly failure: string } | undefined> {
  const { cron } = state;
  const { namespace, name } = job.metadata;
  const response = yield* send(createRequest({ resource: jobs.resource, namespace }, job));
  if (response.code === 409) return yield* existingJob(state, name);
  if (isSuccess(response)) {
    yield* recordNote({
      reason: "CronJobDue",
      object: { kind: "Job", name },
      facts: { scheduled: printDate(time), schedule: cron.spec.schedule },
    });
    const message = `Created job ${name}`;
    yield* recordEvent({ object: cron, type: "Normal", reason: "SuccessfulCreate", message });
    return objectOf<Job>(response);
  }
  const failure = errorMessageOf(response);
  if (!isNamespaceTerminating(response)) {
    const message = `Error creating job: ${failure}`;
    yield* recordEvent({ object: cron, type: "Warning", reason: "FailedCreate", message });
  }
  return { failure };
}

/**
 * Fetches a Job that an earlier sync created but did not record. Returns undefined if it has another owner or is
 * already active.
 */
function* existingJob(state: CronSyncState, name: string): Sync<Job | { readonly failure: string } | undefined> {
  const { namespace, uid } = state.cron.metadata;
  const found = yield* send(getRequest({ resource: jobs.resource, namespace, name }));
  if (!isSuccess(found)) return { failure: errorMessageOf(found) };
  const job = objectOf<Job>(found);
  const isListed = state.cron.status?.active?.some((reference) => reference.uid === job.metadata.uid) === true;
  return controllerOf(job)?.uid === uid && !isListed ? job : undefined;
}

function* stopActive(state: CronSyncState, namespace: string): Sync<{ readonly failure: string } | undefined> {
  for (const { name = "" } of state.cron.status?.active ?? []) {
    const found = yield* send(getRequest({ resource: jobs.resource, namespace, name }));
    if (!isSuccess(found)) {
      const message = `Get job: ${errorMessageOf(found)}`;
      yield* recordEvent({ object: state.cron, type: "Warning", reason: "FailedGet", message });
      return { failure: errorMessageOf(found) };
    }
    if (!(yield* deleteJob(state, objectOf<Job>(found))))
      return { failure: `could not replace job ${namespace}/${name}` };
  }
  return undefined;
}

function listAsActive(state: CronSyncState, { metadata }: Job, time: number): void {
  const { name, uid, resourceVersion } = metadata;
  const { namespace } = state.cron.metadata;
  const reference = { kind: "Job", namespace, name, uid, apiVersion: "batch/v1", resourceVersion };
  setActive(state, [...(state.cron.status?.active ?? []), reference]);
  state.cron = { ...state.cron, status: { ...state.cron.status, lastScheduleTime: printDate(time) } };
  state.isChanged = true;
}

function jobOf(cron: CronJob, time: number): Named<Job> {
  const { name, namespace } = cron.metadata;
  const { metadata, spec } = cron.spec.jobTemplate;
  const scheduled = printLocalTime(zoneNamed(cron.spec.timeZone ?? "UTC") ?? UTC, time);
  const annotations = { ...metadata?.annotations, "batch.kubernetes.io/cronjob-scheduled-timestamp": scheduled };
  return {
    kind: "Job",
    apiVersion: "batch/v1",
    metadata: {
      name: `${name}-${Math.floor(time / 60_000)}`,
      namespace,
      ...(metadata?.labels === undefined ? {} : { labels: metadata.labels }),
      annotations,
      ownerReferences: [controllerReference(cron, CRON_JOB)],
    },
    spec,
    status: {},
  } as Named<Job>;
}

interface DueTime {
  readonly earliest: number;
  readonly time: number | undefined;
  readonly isTooMany: boolean;
  readonly hasMissed: boolean;
  /** The schedule never fires, as with February 31. */
  readonly isNever: boolean;
}

/** Source: utils.go mostRecentScheduleTime: more than 100 missed starts are worth a warning. */
const MISSED_MAX = 100;

/** Finds the latest scheduled time for which no Job has been started. */
function mostRecentScheduleTime(
  cron: CronJob,
  { schedule, zone }: ZonedSchedule,
  when: { readonly date: number; readonly honoursDeadline: boolean },
): DueTime {
  const { date, honoursDeadline } = when;
  let earliest = parseDate(cron.status?.lastScheduleTime) ?? parseDate(cron.metadata.creationTimestamp) ?? 0;
  const deadline = cron.spec.startingDeadlineSeconds;
  if (honoursDeadline && deadline !== undefined) earliest = Math.max(earliest, date - deadline * 1000);
  const none = { earliest, time: undefined, isTooMany: false, hasMissed: false, isNever: false };
  const first = nextTime(schedule, earliest, zone);
  if (first === undefined) return { ...none, hasMissed: true, isNever: true };
  if (date < first) return none;
  const second = nextTime(schedule, first, zone);
  if (second === undefined || date < second) return { ...none, time: first };
  const interval = Math.max(1000, second - first);
  const missed = Math.floor((date - first) / interval) + 1;
  let time: number | undefined;
  let candidate = nextTime(schedule, first + (missed - 2) * interval, zone);
  while (candidate !== undefined && candidate <= date) {
    time = candidate;
    candidate = nextTime(schedule, candidate, zone);
  }
  return { earliest, time, isTooMany: missed > MISSED_MAX, hasMissed: true, isNever: false };
}

function waitMillis(cron: CronJob, zoned: ZonedSchedule, date: number): number {
  const due = mostRecentScheduleTime(cron, zoned, { date, honoursDeadline: false });
  const base = due.time ?? (due.hasMissed ? date : due.earliest);
  const next = nextTime(zoned.schedule, base, zoned.zone) ?? date;
  return next + SCHEDULE_DELTA_MILLIS - date;
}

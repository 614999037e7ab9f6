import { objectsIn, shopHealthOf, type Stored, type World } from "@workbook/engine";
import { valuesAt } from "../../../checks/goals.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import { atMoment, atTheEnd, fromTheStart } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { cronJobOf, lastWordsOf } from "../parts.ts";
import { causeIn, isReady, podsOf, shopFailure } from "../shop.ts";
import { dangersIn } from "./dangers.ts";
import { dataVolumeOf, IMAGE_VOLUME, isWithin } from "./volumes.ts";

/** When the table is dropped. */
const DROP_MILLIS = 26_000;

/** A schedule that leaves out no day. */
const DAILY = /^(?:@daily|@midnight|@hourly|\S+\s+\S+(?:\s+(?:[*?]|\*\/1)){2}\s+(?:[*?]|\*\/1|0-[67]|1-7))$/;

const PROGRAMS = ["web", "api"];

export const code: LabCode = {
  dangers: dangersIn,
  checks: {
    orders: atTheEnd(({ world }) => shopFailure(world, "orders", { requests: {}, orders: {} }, PROGRAMS)),
    database: atTheEnd(findHarmOfRestart),
    backup: atMoment(
      () => DROP_MILLIS,
      ({ world }) => findMissingBackup(world),
    ),
    restore: atTheEnd(findFailedRestore),
    "backup-apart": fromTheStart(({ world }) => findSharedClaim(world)),
  },
};

function findHarmOfRestart({ before, world }: Evidence): Failure | undefined {
  const pods = podsOf(before, "database");
  if (!pods.some(isReady)) return ruleFailure("database/pods", { found: causeIn(before, ["database"]) });
  if (pods.length > 1) return ruleFailure("database/several", { count: pods.length });
  return (
    findHiddenMount(before) ??
    shopFailure(world, "database/orders", { requests: {} }, ["database", ...PROGRAMS]) ??
    shopFailure(world, "database", { orders: {} }, [])
  );
}

/**
 * The simulation has no anonymous volumes, so it would keep the data that a real cluster loses.
 * Source: docker-library/docs, postgres, PGDATA.
 */
function findHiddenMount(world: World): Failure | undefined {
  const data = dataVolumeOf(world);
  if (data === undefined) return undefined;
  const path = data.mount.mountPath;
  const hasVolume = Number(/postgres:(\d+)/.exec(data.server.image ?? "")?.[1]) <= 17;
  const isHidden = hasVolume && isWithin(data.directory, IMAGE_VOLUME) && !isWithin(path, IMAGE_VOLUME);
  return isHidden ? ruleFailure("database/parent", { path }) : undefined;
}

function findSharedClaim(world: World): Failure | undefined {
  const { claim } = dataVolumeOf(world) ?? {};
  const volumes = cronJobOf(world, "backup")?.spec.jobTemplate.spec?.template.spec?.volumes;
  const isShared = claim !== undefined && valuesAt(volumes, "*.persistentVolumeClaim.claimName").includes(claim);
  return isShared ? ruleFailure("backup-apart", { claim }) : undefined;
}

function findMissingBackup(world: World): Failure | undefined {
  const cronJob = cronJobOf(world, "backup");
  if (cronJob === undefined) return ruleFailure("backup/none", { program: "backup" });
  const { suspend, schedule } = cronJob.spec;
  if (suspend === true || !DAILY.test(schedule.trim()))
    return ruleFailure("backup/schedule", { found: suspend === true ? "suspend: true" : `schedule: ${schedule}` });
  return hasCompleted(world, "backup") ? undefined : ruleFailure("backup", { found: lastWordsOf(world, "backup") });
}

/** A suspended CronJob can stand in for the Job, with a warning. */
function findFailedRestore({ before, world, submission }: Evidence): Failure | undefined {
  if (jobsOf(before, "restore").some(({ metadata }) => metadata.ownerReferences === undefined))
    return ruleFailure("restore/applied");
  const cronJob = cronJobOf(world, "restore");
  if (cronJob !== undefined && cronJob.spec.suspend !== true)
    return ruleFailure("restore/scheduled", { schedule: cronJob.spec.schedule });
  const hasFile = Object.keys(submission.files).some((path) => path.startsWith("restore/"));
  if (cronJob === undefined && !hasFile) return ruleFailure("restore/none");
  const { accepted, lost } = shopHealthOf(world).orders;
  if (lost > 0 && podsOf(world, "restore").length === 0) return ruleFailure("restore/none");
  if (lost > 0) return ruleFailure("restore", { lost, accepted, found: lastWordsOf(world, "restore") });
  return shopFailure(world, "orders", { requests: {} }, PROGRAMS);
}

/** A Job that is deleted when it finishes still leaves its time in the CronJob's status. */
function hasCompleted(world: World, program: string): boolean {
  return (
    jobsOf(world, program).some(({ status }) => (status?.succeeded ?? 0) > 0) || hasSucceeded(cronJobOf(world, program))
  );
}

function jobsOf(world: World, program: string): readonly Stored.Job[] {
  const jobs = objectsIn(world, { plural: "jobs", namespace: "default" }) as readonly Stored.Job[];
  return jobs.filter(({ spec }) => spec?.template.metadata?.labels?.["app"] === program);
}

function hasSucceeded(cronJob: Stored.CronJob | undefined): boolean {
  return cronJob?.status?.lastSuccessfulTime !== undefined;
}

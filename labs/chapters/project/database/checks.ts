import { type Api, objectsIn, shopHealthOf, type World } from "@workbook/engine";
import { variableOf } from "../../../checks/equivalent.ts";
import { readerOf, ruleFailure } from "../../../checks/objects.ts";
import { atMoment, atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { cronJobOf, lastWordsOf } from "../parts.ts";
import { causeIn, isReady, podsOf, shopFailure } from "../shop.ts";

/** When the table is dropped. */
const DROP_MILLIS = 26_000;

/** A schedule that leaves out no day. */
const DAILY = /^(?:@daily|@midnight|@hourly|\S+\s+\S+(?:\s+(?:[*?]|\*\/1)){2}\s+(?:[*?]|\*\/1|0-[67]|1-7))$/;

const IMAGE_VOLUME = "/var/lib/postgresql/data";
const PROGRAMS = ["web", "api"];

export const code: LabCode = {
  checks: {
    orders: atTheEnd(({ world }) => shopFailure(world, "orders", { requests: {}, orders: {} }, PROGRAMS)),
    database: atTheEnd(findHarmOfRestart),
    backup: atMoment(
      () => DROP_MILLIS,
      ({ world }) => findMissingBackup(world),
    ),
    restore: atTheEnd(({ world }) => findFailedRestore(world)),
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
  const containers = podsOf(world, "database")[0]?.spec.containers ?? [];
  const server = containers.find(({ image = "" }) => Number(/postgres:(\d+)/.exec(image)?.[1]) <= 17);
  if (server === undefined) return undefined;
  const data = variableOf(readerOf(world), server, "PGDATA") ?? IMAGE_VOLUME;
  const isWithin = (path: string, top: string): boolean => `${path}/`.startsWith(`${top.replace(/\/$/, "")}/`);
  const paths = (server.volumeMounts ?? []).map(({ mountPath }) => mountPath).filter((path) => isWithin(data, path));
  const [path] = paths;
  const isHidden = isWithin(data, IMAGE_VOLUME) && !paths.some((one) => isWithin(one, IMAGE_VOLUME));
  return isHidden && path !== undefined ? ruleFailure("database/parent", { path }) : undefined;
}

function findMissingBackup(world: World): Failure | undefined {
  const cronJob = cronJobOf(world, "backup");
  if (cronJob === undefined) return ruleFailure("backup/none", { program: "backup" });
  const { suspend, schedule } = cronJob.spec;
  if (suspend === true || !DAILY.test(schedule.trim()))
    return ruleFailure("backup/schedule", { found: suspend === true ? "suspend: true" : `schedule: ${schedule}` });
  return hasCompleted(world, "backup") ? undefined : ruleFailure("backup", { found: lastWordsOf(world, "backup") });
}

function findFailedRestore(world: World): Failure | undefined {
  const cronJob = cronJobOf(world, "restore");
  if (cronJob === undefined) return ruleFailure("backup/none", { program: "restore" });
  if (cronJob.spec.suspend !== true) return ruleFailure("restore/scheduled", { schedule: cronJob.spec.schedule });
  const { accepted, lost } = shopHealthOf(world).orders;
  if (lost > 0) return ruleFailure("restore", { lost, accepted, found: lastWordsOf(world, "restore") });
  return shopFailure(world, "orders", { requests: {} }, PROGRAMS);
}

/** A Job that is deleted when it finishes still leaves its time in the CronJob's status. */
function hasCompleted(world: World, program: string): boolean {
  const jobs = objectsIn(world, { plural: "jobs", namespace: "default" }) as readonly Api.Job[];
  const own = jobs.filter(({ spec }) => spec?.template.metadata?.labels?.["app"] === program);
  return own.some(({ status }) => (status?.succeeded ?? 0) > 0) || hasSucceeded(cronJobOf(world, program));
}

function hasSucceeded(cronJob: Api.CronJob | undefined): boolean {
  return cronJob?.status?.lastSuccessfulTime !== undefined;
}

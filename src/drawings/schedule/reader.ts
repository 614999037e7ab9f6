// The runs of a CronJob over time, and what becomes of one that hangs.
import { type Api, trace, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject, listObjects } from "../reading/lookup.ts";
import { amountOf } from "../reading/measures.ts";
import { untilChanged } from "../reading/sampling.ts";
import { tryLines, whileSame } from "../sketch/commands.ts";
import type { Sketch } from "../sketch/model.ts";
import { isOfApp } from "../sketch/pods.ts";
import { continued, type Reading, sketchReader } from "../sketch/reading.ts";
import { type HungRun, type JobRun, scheduleChart } from "./layout.ts";

type Options = PictureOptions["schedule"];

export const scheduleReader: Reader<"schedule", Sketch> = sketchReader(read);

const RUNS_MAX = 3;
const WATCHED_MILLIS = 70_000;
/** How much longer than its limit a hung run is watched. */
const SLACK_SECONDS = 8;
const HUNG = "hung";
/** An object's timestamps have whole seconds, so moments that are this close count as one. */
const PRECISION_MILLIS = 1000;

type Ending = Pick<JobRun, "to" | "state">;

interface Job {
  readonly from: number;
  /** Undefined while it runs. */
  readonly ending: Ending | undefined;
}

function read(given: PictureRun, options: Options): Reading {
  const run = continued(given, WATCHED_MILLIS);
  const { world } = run;
  const { now } = world.simulation;
  const { cronJob, hang } = options;
  const spec = findObject(world, "cronjobs", cronJob, "default")?.spec;
  const runs = untilChanged(run, options, () => jobsOf(world, cronJob))
    .slice(-RUNS_MAX)
    .map(({ from, ending }): JobRun => ({ from, to: now, state: "running", ...ending }))
    .map((one, index, all) => withOverlap(one, all[index - 1]));
  const hung = hang && spec && whileSame(hang, spec.jobTemplate, () => hungRun(world, cronJob, hang));
  const hasOverlap = runs.some(({ overlap }) => overlap !== undefined);
  return {
    charts: [scheduleChart({ now, runs, hung, spec, showsFields: run.moment !== "live" })],
    measures: [amountOf("jobsAtOnce", hasOverlap ? 2 : Math.min(1, runs.length))],
  };
}

function withOverlap(run: JobRun, previous: JobRun | undefined): JobRun {
  if (previous === undefined) return run;
  const overlap = { from: run.from, to: Math.min(run.to, previous.to) };
  return overlap.to - overlap.from > PRECISION_MILLIS ? { ...run, overlap } : run;
}

/** Since the CronJob was last created. A Job that was deleted after its end is left out, as it is in the cluster. */
function jobsOf(world: World, name: string): readonly Job[] {
  const lines = trace(world);
  const creations = lines.filter(({ reason }) => reason === "ObjectCreated");
  const since = creations.findLastIndex(({ object }) => object?.kind === "CronJob" && object.name === name);
  if (since < 0) return [];
  const created = creations.slice(since).filter(({ object }) => object?.kind === "Job" && isOfApp(object.name, name));
  return created.flatMap(({ at, object }, index): readonly Job[] => {
    const job = listObjects(world, "jobs", "default").find(({ metadata }) => metadata.uid === object?.uid);
    if (job !== undefined) return [{ from: at, ending: endingOf(world, job) }];
    const to = lines.find((line) => line.reason === "ObjectDeleted" && line.object?.uid === object?.uid)?.at ?? at;
    const next = created[index + 1];
    const isCutShort = next === undefined || to <= next.at + PRECISION_MILLIS;
    return isCutShort ? [{ from: at, ending: { to, state: "deleted" } }] : [];
  });
}

function endingOf(world: World, job: Api.Job | undefined): Ending | undefined {
  const end = job?.status?.conditions?.find(
    ({ type, status }) => (type === "Complete" || type === "Failed") && status === "True",
  );
  if (end === undefined) return undefined;
  const to = Date.parse(end.lastTransitionTime ?? "") - world.simulation.epochMillis;
  return { to, state: end.type === "Complete" ? "complete" : "failed" };
}

/** Starts a Job that hangs, on a copy of the cluster. */
function hungRun(world: World, name: string, { after, withinSeconds }: NonNullable<Options["hang"]>): HungRun {
  const suspend = `kubectl patch cronjob ${name} -p '{"spec":{"suspend":true}}'`;
  const began = tryLines(world, suspend, ...after, `kubectl create job ${HUNG} --from=cronjob/${name}`).world;
  const watchedSeconds = withinSeconds + SLACK_SECONDS;
  const later = tryLines(began, `sleep ${watchedSeconds}`).world;
  const ending = endingOf(later, findObject(later, "jobs", HUNG, "default"));
  const millis = ending === undefined ? watchedSeconds * 1000 : ending.to - began.simulation.now;
  return { millis, state: ending?.state ?? "running", limitSeconds: withinSeconds };
}

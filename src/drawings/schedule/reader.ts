// The runs of a CronJob over time, and what becomes of one that hangs.
import { type Api, trace, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject, listObjects } from "../reading/lookup.ts";
import { amountOf } from "../reading/measures.ts";
import { untilChanged } from "../reading/sampling.ts";
import { tryLines, whileSame } from "../sketch/commands.ts";
import type { Bar, Row, Sketch, Span } from "../sketch/model.ts";
import { isOfApp } from "../sketch/pods.ts";
import { continued, type Reading, say, secondsIn, sketchReader, toneOf } from "../sketch/reading.ts";

type Options = PictureOptions["schedule"];

export const scheduleReader: Reader<"schedule", Sketch> = sketchReader(read);

const RUNS_MAX = 3;
const WATCHED_MILLIS = 70_000;
/** How much longer than its limit a hung run is watched. */
const SLACK_SECONDS = 8;
const HUNG = "hung";

interface JobRun {
  readonly from: number;
  readonly to: number | undefined;
  /** Undefined while it runs. */
  readonly ending: "complete" | "failed" | "deleted" | undefined;
}

function read(given: PictureRun, options: Options): Reading {
  const run = continued(given, WATCHED_MILLIS);
  const { world } = run;
  const { now } = world.simulation;
  const cronJob = findObject(world, "cronjobs", options.cronJob, "default");
  const runs = untilChanged(run, options, () => runsOf(world, options.cronJob)).slice(-RUNS_MAX);
  const from = runs[0]?.from ?? now;
  const spans = runs.map((one) => ({ from: one.from, to: one.to ?? now }));
  const overlaps = spans.map((span, index) => ({ from: span.from, to: Math.min(span.to, spans[index - 1]?.to ?? 0) }));
  // The names of the fields are for the learner to find.
  const isChecked = run.moment !== "live";
  const isOverlap = (span: Span | undefined): span is Span => span !== undefined && span.to - span.from > 1000;
  const rows = runs.map(({ ending }, index): Row => {
    const [span = { from, to: from }, overlap] = [spans[index], overlaps[index]];
    const shared = [overlap, overlaps[index + 1]].filter(isOverlap).map((one): Bar => ({ ...one, paint: "bad" }));
    const isCut = ending === "failed" || ending === "deleted";
    const cut = isCut
      ? [
          {
            ...span,
            text: say(ending === "failed" ? "failedAfter" : "replacedAfter", {
              seconds: secondsIn(span.to - span.from),
            }),
            tone: "bad",
          } as const,
        ]
      : [];
    return {
      title: say("runNumber", { number: index + 1 }),
      heading:
        index === 0 && isChecked ? `concurrencyPolicy: ${cronJob?.spec.concurrencyPolicy ?? "Allow"}` : undefined,
      glyph: "pod",
      bars: [{ ...span, paint: "blue", text: shared.length > 0 ? undefined : say("running") }, ...shared],
      badges: ending === undefined ? [] : [{ at: span.to, kind: isCut ? "cross" : "check" }],
      notes: [...(isOverlap(overlap) ? [{ ...overlap, text: say("twoAtOnce"), tone: "bad" } as const] : []), ...cut],
    };
  });
  const { hang } = options;
  const hung =
    hang && cronJob && whileSame(hang, cronJob.spec.jobTemplate, () => hungRun(world, options.cronJob, hang));
  const to = Math.max(now + 5000, from + ((hang?.withinSeconds ?? 60) + 2 * SLACK_SECONDS) * 1000);
  const heading = isChecked ? deadlineOf(cronJob) : undefined;
  return {
    charts: [
      {
        unit: "time",
        from,
        to,
        rows: [...rows, ...(hang && hung ? [hungRow(hung, from, hang.withinSeconds, heading)] : [])],
      },
    ],
    measures: [amountOf("jobsAtOnce", overlaps.some(isOverlap) ? 2 : Math.min(1, runs.length))],
  };
}

function deadlineOf(cronJob: Api.CronJob | undefined): string {
  return `activeDeadlineSeconds: ${cronJob?.spec.jobTemplate.spec?.activeDeadlineSeconds ?? "–"}`;
}

function millisOf(world: World, time: string | undefined): number {
  return Date.parse(time ?? "") - world.simulation.epochMillis;
}

function endOf(world: World, job: Api.Job | undefined): Pick<JobRun, "to" | "ending"> {
  const end = job?.status?.conditions?.find(
    ({ type, status }) => (type === "Complete" || type === "Failed") && status === "True",
  );
  if (end === undefined) return { to: undefined, ending: undefined };
  return { to: millisOf(world, end.lastTransitionTime), ending: end.type === "Complete" ? "complete" : "failed" };
}

function jobsIn(world: World): readonly Api.Job[] {
  return listObjects(world, "jobs", "default");
}

/** Since the CronJob was last created. A Job that was deleted after its end is left out, as it is in the cluster. */
function runsOf(world: World, name: string): readonly JobRun[] {
  const all = trace(world);
  const lines = all.slice(
    all.findLastIndex(
      ({ reason, object }) => reason === "ObjectCreated" && object?.kind === "CronJob" && object.name === name,
    ),
  );
  const created = lines.filter(
    ({ reason, object }) => reason === "ObjectCreated" && object?.kind === "Job" && isOfApp(object.name, name),
  );
  return created.flatMap(({ at, object }, index): readonly JobRun[] => {
    const job = jobsIn(world).find(({ metadata }) => metadata.uid === object?.uid);
    if (job !== undefined) return [{ from: at, ...endOf(world, job) }];
    const deletedAt =
      lines.find((line) => line.reason === "ObjectDeleted" && line.object?.uid === object?.uid)?.at ?? at;
    return deletedAt <= (created[index + 1]?.at ?? Infinity) + 1000
      ? [{ from: at, to: deletedAt, ending: "deleted" }]
      : [];
  });
}

function hungRun(world: World, name: string, { after, withinSeconds }: NonNullable<Options["hang"]>): JobRun {
  const suspend = `kubectl patch cronjob ${name} -p '{"spec":{"suspend":true}}'`;
  const began = tryLines(world, suspend, ...after, `kubectl create job ${HUNG} --from=cronjob/${name}`).world;
  const later = tryLines(began, `sleep ${withinSeconds + SLACK_SECONDS}`).world;
  const { to, ending } = endOf(
    later,
    jobsIn(later).find(({ metadata }) => metadata.name === HUNG),
  );
  return { from: 0, to: to === undefined ? undefined : to - began.simulation.now, ending };
}

function hungRow({ to, ending }: JobRun, from: number, limit: number, heading: string | undefined): Row {
  const span = { from, to: from + (to ?? (limit + SLACK_SECONDS) * 1000) };
  const text =
    ending === undefined
      ? say("notStopped", { limit })
      : say("stoppedAfter", { seconds: secondsIn(span.to - from), limit });
  return {
    title: say("ifOneHangs"),
    heading,
    glyph: "pod",
    color: "violet",
    bars: [{ ...span, paint: "violet", text: say("hung") }],
    badges: ending === "failed" ? [{ at: span.to, kind: "check" }] : [],
    notes: [{ ...span, text, tone: toneOf(ending === "failed") }],
  };
}

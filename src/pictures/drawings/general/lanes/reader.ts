// Reads the lanes drawing, which shows a run as rows of bars on a time axis. The option `show` chooses the subject, and
// each subject has a file of its own. README.md lists them.
import type { PictureOptions } from "@workbook/labs";
import type { Measure } from "../../../../runtime/protocol/lab-picture.ts";
import type { Reader, Run } from "../../contract.ts";
import { countWhere, totalSeconds } from "../../reading/measures.ts";
import { type SampledRun, sampleRun } from "../../reading/samples.ts";
import { containerLanes } from "./containers.ts";
import { copyLanes } from "./copies.ts";
import { exitLanes } from "./exit.ts";
import { handoverLanes } from "./handover.ts";
import { jobLanes } from "./jobs.ts";
import type { LanesPicture, LanesResult } from "./model.ts";
import { outageLanes } from "./outage.ts";
import { raceLanes } from "./race.ts";
import { shutdownLanes } from "./shutdown.ts";
import { startLanes } from "./start.ts";
import { statusLanes } from "./status.ts";
import { trafficLanes } from "./traffic.ts";
import { writerLanes } from "./writers.ts";

type SubjectReader = (sampled: SampledRun, options: PictureOptions["lanes"], run: Run) => LanesResult;

const SUBJECTS: Readonly<Record<string, SubjectReader>> = {
  traffic: trafficLanes,
  handover: handoverLanes,
  exit: exitLanes,
  status: (sampled, options, { sight }) => statusLanes(sampled, options, sight),
  race: raceLanes,
  shutdown: shutdownLanes,
  containers: containerLanes,
  jobs: jobLanes,
  start: startLanes,
  outage: outageLanes,
  copies: copyLanes,
  writers: writerLanes,
};

/**
 * A run is sampled at each event in the simulation's log, and at a minimum number of regular steps. `handover` must be
 * fast, because a lab reads it after every edit, and those events already give it the times that it needs.
 */
const HANDOVER_STEPS_MIN = 1;

export const lanesReader: Reader<"lanes", LanesPicture> = {
  read,
  showsTrouble,
  measures: measuresOf,
  replay: ({ lanes, rollout, requests, window }) => ({
    isEmpty: lanes.length === 0 && rollout === undefined,
    // The requests that are drawn may be only some of those that were sent.
    isSample: requests !== undefined,
    window,
  }),
};

function read(run: Run, options: PictureOptions["lanes"]): LanesResult {
  const result = readSubject(run, options);
  // A handle is the end of a bar that can be dragged, as in a chapter's figure. Elsewhere, it is drawn only if it has a
  // label, such as SIGTERM, because it then also marks an event.
  const isFigure = run.figure !== undefined;
  const hasLabel = result.data.handle?.text !== undefined;
  return isFigure || hasLabel ? result : { ...result, data: { ...result.data, handle: undefined } };
}

/** Samples the run, and hands it to the subject that `show` names. */
function readSubject(run: Run, options: PictureOptions["lanes"]): LanesResult {
  const show = options.show ?? "traffic";
  const subject = SUBJECTS[show];
  if (subject === undefined)
    throw new Error(`lanes cannot show "${show}"; they show ${Object.keys(SUBJECTS).join(", ")}`);
  const sampled = show === "handover" || show === "exit" ? sampleRun(run, HANDOVER_STEPS_MIN) : sampleRun(run);
  return subject(sampled, options, run);
}

/** The grader's verdict, `isMet`, comes first, because a task may ask for damage, such as a SIGKILL. */
function showsTrouble({ isMet, lanes, harm, rollout }: LanesPicture): boolean {
  if (isMet !== undefined) return !isMet;
  if (rollout !== undefined) return rollout.lost > 0;
  // A bar that ends badly has a cross, and `harm` has the periods that are shaded red.
  const hasBadEnding = lanes.some(({ bars }) => bars.some(({ endsWell }) => endsWell === false));
  const hasHarm = harm !== undefined && harm.spans.length > 0;
  return hasBadEnding || hasHarm;
}

/** The number that is shown before and after a repair: the lost requests, or else the seconds that are shaded red. */
function measuresOf({ requests, harm, story, rollout }: LanesPicture): readonly Measure[] {
  // A Pod's animation (`story`) and the chart of a rollout show the number of lost requests themselves.
  const drawsOwnCount = story !== undefined || rollout !== undefined;
  if (drawsOwnCount) return [];
  if (requests === undefined) return [totalSeconds("harmSeconds", harm?.spans ?? [])];
  return [countWhere("lost", requests, ({ isOk }) => !isOk)];
}

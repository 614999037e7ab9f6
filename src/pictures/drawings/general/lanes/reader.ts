import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { Reader, RecordedRun } from "../../contract.ts";
import { countWhere, totalSeconds } from "../../reading/measures.ts";
import { type SampledRun, sampleRun } from "../../reading/samples.ts";
import { containerLanes } from "./containers.ts";
import { copyLanes } from "./copies.ts";
import { jobLanes } from "./jobs.ts";
import type { LanesPicture, LanesResult } from "./model.ts";
import { outageLanes } from "./outage.ts";
import { raceLanes } from "./race.ts";
import { shutdownLanes } from "./shutdown.ts";
import { startLanes } from "./start.ts";
import { trafficLanes } from "./traffic.ts";
import { writerLanes } from "./writers.ts";

const SUBJECTS: Readonly<Record<string, (run: SampledRun, picture: Picture) => LanesResult>> = {
  traffic: trafficLanes,
  race: raceLanes,
  shutdown: shutdownLanes,
  containers: containerLanes,
  jobs: jobLanes,
  start: startLanes,
  outage: outageLanes,
  copies: copyLanes,
  writers: writerLanes,
};

export const lanesReader: Reader<"lanes", LanesPicture> = {
  read,
  showsTrouble: ({ lanes, harm }) =>
    lanes.some(({ bars }) => bars.some(({ endsWell }) => endsWell === false)) || (harm?.spans.length ?? 0) > 0,
  measures: ({ requests, harm }) => [
    requests === undefined
      ? totalSeconds("harmSeconds", harm?.spans ?? [])
      : countWhere("lost", requests, ({ isOk }) => !isOk),
  ],
  replay: ({ lanes, requests, window }) => ({ isEmpty: lanes.length === 0, isSample: requests !== undefined, window }),
};

/** Bars on a time axis, for the subject that `show` names. */
function lanesOf(run: RecordedRun, picture: Picture): LanesResult {
  const show = (picture["show"] ?? "traffic") as string;
  const subject = SUBJECTS[show];
  if (subject === undefined)
    throw new Error(`lanes cannot show "${show}"; they show ${Object.keys(SUBJECTS).join(", ")}`);
  return subject(sampleRun(run), picture);
}

/** Only a figure has something to drag. Elsewhere, a handle stays only as a label. */
function read(run: RecordedRun, picture: Picture): LanesResult {
  const result = lanesOf(run, picture);
  const keepsHandle = run.figure !== undefined || result.data.handle?.text !== undefined;
  return keepsHandle ? result : { ...result, data: { ...result.data, handle: undefined } };
}

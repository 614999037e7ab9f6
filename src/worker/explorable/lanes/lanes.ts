import type { Picture } from "../../../session/explorable.ts";
import type { PictureResult, RecordedRun } from "../picture-source.ts";
import type { LanesPicture } from "./model.ts";
import { type SampledRun, sampleRun } from "./samples.ts";
import { raceLanes, shutdownLanes, trafficLanes } from "./termination.ts";
import { copyLanes, writerLanes } from "./values.ts";
import { jobLanes, outageLanes, startLanes } from "./workloads.ts";

const SUBJECTS: Readonly<Record<string, (run: SampledRun, picture: Picture) => PictureResult<LanesPicture>>> = {
  traffic: trafficLanes,
  race: raceLanes,
  shutdown: shutdownLanes,
  jobs: jobLanes,
  start: startLanes,
  outage: outageLanes,
  copies: copyLanes,
  writers: writerLanes,
};

/** Bars on a time axis, for the subject that `show` names. */
export function lanesOf(run: RecordedRun, picture: Picture): PictureResult<LanesPicture> {
  const show = (picture["show"] ?? "traffic") as string;
  const subject = SUBJECTS[show];
  if (subject === undefined)
    throw new Error(`lanes cannot show "${show}"; they show ${Object.keys(SUBJECTS).join(", ")}`);
  return subject(sampleRun(run), picture);
}

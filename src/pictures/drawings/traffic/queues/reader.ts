// A steady stream of requests, and how many of them are open at each Pod.
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { spreadOf, type SpreadRequest } from "../spread/spread.ts";

export interface QueuesPicture {
  readonly requests: readonly SpreadRequest[];
  readonly length: number;
  /** The length of the part of the run that repeats. */
  readonly period: number;
}

export const queuesReader: Reader<"queues", QueuesPicture> = { read: queuesOf };

/** The picture ends with the run, while requests are still open, so that it can repeat. */
function queuesOf(run: RecordedRun, picture: Picture): PictureResult<QueuesPicture> {
  if (run.execution.requests.length === 0) throw new Error("the queues picture needs a requests step");
  const { data, facts = {} } = spreadOf(run, picture);
  const repeatsFrom = run.figure?.spec.repeatsFrom;
  const length = run.execution.world.simulation.now - run.start.simulation.now;
  return {
    data: { requests: data.requests, length, period: Math.round(length * (1 - (repeatsFrom ?? 0))) },
    facts,
    reveal: repeatsFrom ?? 1,
  };
}

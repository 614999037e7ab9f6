// The outputs of commands over the time of a run.
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { outputsOf, sampleEvery, type ValueSpan } from "../../reading/samples.ts";
import { type BarStyle, styleOf } from "./style.ts";

export interface OutputsOptions {
  readonly height?: number;
  readonly rows: readonly { readonly label: string; readonly command: string; readonly events?: string }[];
  readonly bars: readonly BarStyle[];
  readonly marks?: readonly { readonly at: number; readonly label: string }[];
}

export interface OutputsPicture {
  readonly length: number;
  readonly rows: readonly (readonly ValueSpan<string>[])[];
  /** For each row, the outputs of its `events` that began during the run. */
  readonly events: readonly (readonly ValueSpan<string>[])[];
}

const STEP_MILLIS = 1000;
/** An output may return, so the run is searched in this many parts. */
const PARTS = 8;

export const outputsReader: Reader<"outputs", OutputsPicture> = { read: readOutputs };

function readOutputs(recorded: RecordedRun, picture: Picture): PictureResult<OutputsPicture> {
  const options = picture as Picture & OutputsOptions;
  const run = sampleEvery(recorded, STEP_MILLIS);
  const rows = options.rows.map(({ command }) => outputsOf(run, command, PARTS));
  const events = options.rows.map((row) =>
    row.events === undefined ? [] : outputsOf(run, row.events, PARTS).filter(({ from }) => from > 0),
  );
  const bad = rows.flat().filter(({ value }) => styleOf(value, options.bars)?.tone === "bad");
  const badSeconds = Math.round(Math.max(0, ...bad.map(({ from, to }) => to - from)) / STEP_MILLIS);
  return { data: { length: run.length, rows, events }, facts: { badSeconds } };
}

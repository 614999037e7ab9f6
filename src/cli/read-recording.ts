import type { Recording } from "@workbook/engine";
import { isInput, RECORDING_SCHEMA } from "../session/moment.ts";
import { InvalidInput } from "./invalid.ts";
import { RECORDING_BYTES_MAX, RECORDING_DAYS_MAX } from "./limits.ts";
import { readText } from "./submission/submission-folder.ts";
import { isRecord } from "../session/record.ts";

/** A recording as it lies on disk: with the digest that it ended in, where that was kept. */
export interface RecordingFile {
  readonly recording: Recording;
  readonly digest: string | undefined;
}

/** Reads a recording; what is not one is refused with its place. */
export function readRecording(file: string, shown: string): RecordingFile {
  const text = readText(file, RECORDING_BYTES_MAX);
  const value = parse(text, shown);
  const complaint = complaintAbout(value);
  if (complaint !== undefined) {
    throw new InvalidInput(`is not a recording: ${complaint}`, { file: shown, line: 1, column: 1 });
  }
  const digest = typeof value["digest"] === "string" ? value["digest"] : undefined;
  return { recording: value as unknown as Recording, digest };
}

function complaintAbout(value: Readonly<Record<string, unknown>>): string | undefined {
  const { schema = RECORDING_SCHEMA, topology, inputs, now } = value;
  if (schema !== RECORDING_SCHEMA) return `its schema is ${JSON.stringify(schema)}, expected ${RECORDING_SCHEMA}`;
  const missing = ["engineVersion", "topology", "seed", "inputs", "steps", "now"].find((name) => !(name in value));
  if (missing !== undefined) return `"${missing}" is missing`;
  if (typeof value["engineVersion"] !== "string") return '"engineVersion" is not a string';
  const unclear = ["seed", "steps", "now"].find((name) => !Number.isSafeInteger(value[name]));
  if (unclear !== undefined) return `"${unclear}" is not a whole number`;
  if (!isRecord(topology) || !Array.isArray(topology["nodes"])) return '"topology" has no list of nodes';
  if (Number(now) > RECORDING_DAYS_MAX * 86_400_000)
    return `"now" is beyond the simulation limit of ${RECORDING_DAYS_MAX} days`;
  if (!Array.isArray(inputs)) return '"inputs" is not a list of inputs';
  const damaged = inputs.findIndex((input) => !isInput(input, Number(now)));
  return damaged < 0 ? undefined : `"inputs" is not a list of inputs: entry ${damaged + 1} is damaged`;
}

function parse(text: string, file: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(text);
    if (isRecord(value)) return value;
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const [, line, column] = /line (\d+) column (\d+)/.exec(message) ?? [];
    throw new InvalidInput(`JSON does not parse: ${message}`, {
      file,
      line: Number(line ?? 1),
      column: Number(column ?? 1),
    });
  }
  throw new InvalidInput("is not a recording: expected an object", { file, line: 1, column: 1 });
}

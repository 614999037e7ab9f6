import type { Input, Recording } from "@workbook/engine";
import { skippedMillisMaxOf } from "@workbook/labs/generated-ids";
import { type Answers, isAnswers } from "./answers.ts";
import type { SavedStory } from "./story.ts";
import type { CommandLog } from "./command-log.ts";
import { isFault, isRequest } from "./input-shape.ts";
import { packJson, unpackJson } from "./packed-json.ts";
import { isRecord } from "./record.ts";
import { upgradeMoment } from "./upgrade-moment.ts";

/**
 * A point in a lab's history, in the form in which it is stored and shared. A world is too large for that, but the
 * engine is deterministic, so a moment lists only the inputs since the lab began: commands, edits and faults, each with
 * its time and step count. Replaying them on the lab's starting world recreates the same cluster. A reload and a
 * share link both work this way.
 */
export interface LabMoment extends Pick<Recording, "engineVersion" | "inputs" | "steps" | "now"> {
  readonly schema: typeof MOMENT_SCHEMA;
  readonly lab: string;
  readonly version: number;
  /** For a chapter's cluster that has been saved again since the chapter changed: the engine version that started it. */
  readonly startedIn?: string | undefined;
  /** For a stage: the project that has its files. If a stored moment lacks it, only its cluster has the learner's notes. */
  readonly project?: string;
  readonly typed: CommandLog;
  /** The lab's faults, while they are happening. */
  readonly story?: SavedStory;
  /** The cluster's digest in a shared moment, which the recipient's replay must reproduce. */
  readonly digest?: string;
  /** In a shared moment: the answers to the lab's questions, if there are any. */
  readonly answers?: Answers;
  /** Never in a shared moment: the histories that were replaced, latest first, which are the ways back. */
  readonly replaced?: readonly ReplacedMoment[] | undefined;
}

/** A whole history, and the time after which another one has replaced it. */
export interface ReplacedMoment {
  readonly from: number;
  readonly moment: LabMoment;
}

export const MOMENT_SCHEMA = "workbook.moment/v1";
export const RECORDING_SCHEMA = "workbook.recording/v1";

/** The release whose topology a chapter's stored cluster has. */
export function releaseOf({ startedIn, engineVersion }: LabMoment): string {
  return startedIn ?? engineVersion;
}

/** Limits on the history that is replayed, because a link is untrusted input. */
const INPUTS_MAX = 5_000;
export const HISTORY_MILLIS_MAX: number = 48 * 3_600_000;

/** Parses stored or received text. Returns undefined unless it is a valid moment within the replay limits. */
export function readMoment(text: string): LabMoment | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  return parseMoment(value);
}

/** The same for parsed JSON of any release. A way back that cannot be replayed is left out. */
export function parseMoment(value: unknown): LabMoment | undefined {
  if (!isRecord(value)) return undefined;
  const { replaced, ...moment } = upgradeMoment(value);
  if (!isMoment(moment)) return undefined;
  const readable = Array.isArray(replaced) ? replaced.filter(isReplacedMoment) : [];
  return readable.length > 0 ? { ...moment, replaced: readable } : moment;
}

function isReplacedMoment(value: unknown): value is ReplacedMoment {
  return isRecord(value) && typeof value["from"] === "number" && isMoment(value["moment"]);
}

export function isMoment(value: unknown): value is LabMoment {
  if (!isRecord(value) || value["schema"] !== MOMENT_SCHEMA || typeof value["lab"] !== "string") return false;
  const { version, steps, now, inputs, typed } = value;
  if (![version, steps, now].every((number) => Number.isSafeInteger(number) && Number(number) >= 0)) return false;
  if (!hasValidOptions(value, Number(now))) return false;
  if (!Array.isArray(inputs) || inputs.length > INPUTS_MAX) return false;
  if (!Array.isArray(typed) || !typed.every(isTypedCommand)) return false;
  if (!inputs.every((input): input is Input => isInput(input, Number(now)))) return false;
  const skippedMax = skippedMillisMaxOf(value["lab"]);
  const start = skippedMax === undefined ? 0 : Math.min(inputs[0]?.at ?? Number(now), skippedMax);
  return Number(now) - start <= HISTORY_MILLIS_MAX;
}

function hasValidOptions(moment: Readonly<Record<string, unknown>>, now: number): boolean {
  const { engineVersion, startedIn, project, digest, story, answers = {} } = moment;
  if (typeof engineVersion !== "string") return false;
  return [startedIn, project, digest].every(isOptionalText) && isStory(story, now) && isAnswers(answers);
}

function isStory(value: unknown, now: number): boolean {
  if (value === undefined) return true;
  if (!isRecord(value) || !isRecord(value["drawn"])) return false;
  const numbers = [value["startedAt"], value["done"], ...Object.values(value["drawn"])];
  return numbers.every((number) => Number.isSafeInteger(number)) && Number(value["startedAt"]) <= now;
}

/** Whether a value is an input of a history that ends at `now`. */
export function isInput(value: unknown, now: number): boolean {
  if (!isRecord(value) || !Number.isSafeInteger(value["step"]) || !Number.isSafeInteger(value["at"])) return false;
  if (Number(value["at"]) > now) return false;
  switch (value["kind"]) {
    case "command":
      return typeof value["line"] === "string" && isOptionalText(value["edited"]);
    case "interrupt":
      return Number.isSafeInteger(value["command"]);
    case "request":
      return isRequest(value);
    case "file":
      return typeof value["path"] === "string" && (value["text"] === null || typeof value["text"] === "string");
    case "fault":
      return isFault(value["fault"]);
    default:
      return false;
  }
}

function isTypedCommand(value: unknown): boolean {
  if (!isRecord(value) || typeof value["line"] !== "string") return false;
  return [value["command"], value["from"], value["to"] ?? 0].every((number) => Number.isSafeInteger(number));
}

function isOptionalText(value: unknown): boolean {
  return value === undefined || typeof value === "string";
}

/** The most replicas that a link may ask for. It is replayed in one go, so more would keep the page waiting. */
const LINK_REPLICAS_MAX = 300;

/** The first input that asks for too many replicas, counted from 1. */
export type ReplicaExcess = Readonly<Record<"step" | "replicas" | "limit", number>>;

export function findReplicaExcess({ inputs }: LabMoment): ReplicaExcess | undefined {
  const counts = inputs.flatMap((input, index) =>
    [...JSON.stringify(input).matchAll(/(?:--replicas[= ]|(?:replicas|minReplicas|parallelism)[\\"]*: *)(\d+)/g)].map(
      ([, count]) => ({ step: index + 1, replicas: Number(count), limit: LINK_REPLICAS_MAX }),
    ),
  );
  return counts.find(({ replicas }) => replicas > LINK_REPLICAS_MAX);
}

/** Encodes a moment for a URL. */
export function packMoment(moment: LabMoment): Promise<string> {
  return packJson(moment);
}

/** The moment in a link, or undefined when the link is damaged. */
export async function unpackMoment(text: string): Promise<LabMoment | undefined> {
  const json = await unpackJson(text);
  const moment = json === undefined ? undefined : readMoment(json);
  // Only the history itself is checked for too many replicas.
  return moment?.replaced === undefined ? moment : { ...moment, replaced: undefined };
}

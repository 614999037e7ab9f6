import type { Answer } from "@workbook/labs";
import { storageText } from "../../text/storage.ts";
import { isAnswers } from "../protocol/answers.ts";
import { isLines, isRecord } from "../protocol/record.ts";

/**
 * A learner's progress, as plain data. Each entry is parsed separately, so a damaged one does not affect the others.
 */
export interface Progress {
  readonly schema: typeof PROGRESS_SCHEMA;
  readonly labs: Readonly<Record<string, LabProgress>>;
  /** By chapter and item: `probes/how-often`. */
  readonly items: Readonly<Record<string, ItemProgress>>;
}

export const PROGRESS_SCHEMA = "workbook.progress/v1";

/** The work on the highest version of a lab, with the work on lower versions. */
export interface LabProgress extends LabWork {
  /** Highest version first. Absent when there is none. */
  readonly earlier?: readonly LabWork[];
}

/** The work on one version of a lab. */
export interface LabWork {
  readonly version: number;
  readonly passed: boolean;
  readonly points: number;
  readonly maxPoints: number;
  /** Different answers that were checked. */
  readonly attempts: number;
  /** How many hints were opened. */
  readonly hints: number;
  readonly files: Readonly<Record<string, string>>;
  readonly answers: Readonly<Record<string, Answer>>;
  /** The lines of `commands.sh`, where typed commands are the answer. */
  readonly commands?: readonly string[];
  readonly best?: BestWork | undefined;
  readonly savedAt: number;
}

/** A submission with its grade. `best-work.ts` decides which one is kept. */
export interface BestWork extends Pick<LabWork, "passed" | "points" | "maxPoints" | "files" | "answers"> {
  readonly commands: readonly string[];
}

/** Solved work comes first. Other work can earn more only with its answers to questions, which a restore keeps. */
export function scoreOf({ points, maxPoints, passed }: BestWork): number {
  return points / Math.max(1, maxPoints) + (passed ? 2 : 0);
}

type Work = Pick<LabWork, "files" | "answers" | "commands">;

export function isSameWork(one: Work, other: Work): boolean {
  return contentsOf(one) === contentsOf(other);
}

function contentsOf({ files, answers, commands = [] }: Work): string {
  return JSON.stringify([sortedEntries(files), sortedEntries(answers), commands]);
}

export interface ItemProgress {
  readonly isRight: boolean;
  readonly attempts: number;
  /** Whether the first answer was right. */
  readonly wasRightFirst: boolean;
  readonly savedAt: number;
  /** Whether the learner was sure of the last answer, which releases up to 0.6.0 asked. */
  readonly wasSure?: boolean;
  /** The hash of the question as it was answered, to detect a rewritten question. Absent in older data. */
  readonly hash?: string;
  /** The latest answers, oldest first, from which reviews are scheduled. Absent in older copies. */
  readonly history?: readonly AnswerRecord[];
}

export interface AnswerRecord {
  readonly at: number;
  readonly isRight: boolean;
  readonly wasSure: boolean;
}

const HISTORY_MAX = 40;

/** Older copies know only one answer. */
export function historyOf({ history, savedAt, isRight, wasSure = false }: ItemProgress): readonly AnswerRecord[] {
  return history ?? [{ at: savedAt, isRight, wasSure }];
}

/** The latest of these answers in order of time, each once. */
export function latestAnswers(answers: readonly AnswerRecord[]): readonly AnswerRecord[] {
  const keyed = new Map(
    answers.map((answer) => [`${String(answer.at).padStart(16, "0")} ${answer.isRight} ${answer.wasSure}`, answer]),
  );
  return sortedEntries(Object.fromEntries(keyed))
    .map(([, answer]) => answer)
    .slice(-HISTORY_MAX);
}

/** Copies and answers are ordered by their dates, so a change is dated after the last one even if the clock was set back. */
export function dateAfter(before: { readonly savedAt: number } | undefined, now: number): number {
  return before === undefined ? now : Math.max(now, before.savedAt + 1);
}

export const noProgress: Progress = { schema: PROGRESS_SCHEMA, labs: {}, items: {} };

export type ProgressReadResult =
  | { readonly kind: "read"; readonly progress: Progress; readonly lost: readonly string[] }
  | { readonly kind: "damaged"; readonly why: string };

/** Parses stored or imported text. Unreadable entries are skipped and listed in `lost`. */
export function readProgress(text: string): ProgressReadResult {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return { kind: "damaged", why: storageText.notJson() };
  }
  if (!isRecord(value)) return { kind: "damaged", why: storageText.notAnObject() };
  if (value["schema"] !== PROGRESS_SCHEMA) {
    return {
      kind: "damaged",
      why: storageText.wrongSchema({
        found: JSON.stringify(value["schema"]) ?? storageText.noSchema(),
        expected: PROGRESS_SCHEMA,
      }),
    };
  }
  const lost: string[] = [];
  const labs = readEach(value["labs"], readLab, lost);
  const items = readEach(value["items"], readItem, lost);
  return { kind: "read", progress: { schema: PROGRESS_SCHEMA, labs, items }, lost };
}

function readEach<Part>(
  value: unknown,
  read: (part: unknown) => Part | undefined,
  lost: string[],
): Record<string, Part> {
  const entries: Record<string, Part> = {};
  for (const [id, part] of Object.entries(isRecord(value) ? value : {})) {
    const entry = read(part);
    if (entry === undefined || id in Object.prototype) lost.push(id);
    else entries[id] = entry;
  }
  return entries;
}

function readLab(value: unknown): LabProgress | undefined {
  const work = readWork(value);
  const stored = isRecord(value) ? (value["earlier"] ?? []) : undefined;
  if (work === undefined || !Array.isArray(stored)) return undefined;
  const earlier = stored.map(readWork);
  return earlier.every((entry) => entry !== undefined) ? withVersions(work, earlier) : undefined;
}

function readWork(value: unknown): LabWork | undefined {
  if (!isRecord(value) || typeof value["passed"] !== "boolean") return undefined;
  const { version, points, maxPoints, attempts, hints, savedAt } = value;
  if (![version, points, maxPoints, attempts, hints, savedAt].every(isCount)) return undefined;
  const files = readTexts(value["files"]);
  const answers = readAnswers(value["answers"]);
  if (files === undefined || answers === undefined) return undefined;
  const { commands } = value;
  if (commands !== undefined && !isLines(commands)) return undefined;
  const best = readBest(value["best"]);
  const numbers = { version, points, maxPoints, attempts, hints, savedAt } as Readonly<Record<string, number>>;
  return {
    ...(numbers as unknown as Omit<LabWork, "passed" | "files" | "answers">),
    passed: value["passed"],
    files,
    answers,
    ...(commands === undefined ? {} : { commands }),
    ...(best === undefined ? {} : { best }),
  };
}

/** A damaged copy must not cost the present work beside it. */
function readBest(value: unknown): BestWork | undefined {
  if (!isRecord(value)) return undefined;
  const { passed, points, maxPoints, commands } = value;
  const files = readTexts(value["files"]);
  const answers = readAnswers(value["answers"]);
  if (typeof passed !== "boolean" || !isCount(points) || !isCount(maxPoints) || !isLines(commands)) return undefined;
  return files && answers && { passed, points, maxPoints, files, answers, commands };
}

function readItem(value: unknown): ItemProgress | undefined {
  if (!isRecord(value)) return undefined;
  const { isRight, wasRightFirst, attempts, savedAt, wasSure, hash } = value;
  if (typeof isRight !== "boolean" || typeof wasRightFirst !== "boolean") return undefined;
  if (!isCount(attempts) || !isTime(savedAt)) return undefined;
  const history = Array.isArray(value["history"]) ? latestAnswers(value["history"].flatMap(readAnswerRecord)) : [];
  return {
    isRight,
    wasRightFirst,
    attempts,
    savedAt,
    ...(typeof wasSure === "boolean" ? { wasSure } : {}),
    ...(typeof hash === "string" ? { hash } : {}),
    ...(history.length === 0 ? {} : { history }),
  };
}

function readAnswerRecord(value: unknown): readonly AnswerRecord[] {
  const { at, isRight, wasSure } = isRecord(value) ? value : {};
  return isTime(at) && typeof isRight === "boolean" && typeof wasSure === "boolean" ? [{ at, isRight, wasSure }] : [];
}

/** Far enough below the limit of `Date` that a review can still be scheduled after it. */
export function isTime(value: unknown): value is number {
  return isCount(value) && value < 8e15;
}

function readTexts(value: unknown): Readonly<Record<string, string>> | undefined {
  if (!isRecord(value)) return undefined;
  const entries = Object.entries(value).filter((entry): entry is [string, string] => typeof entry[1] === "string");
  return entries.length === Object.keys(value).length ? Object.fromEntries(entries) : undefined;
}

function readAnswers(value: unknown): Readonly<Record<string, Answer>> | undefined {
  return isAnswers(value) ? value : undefined;
}

function isCount(value: unknown): value is number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
}

/** Merges two copies, keeping the better answer, or else the later one. The merge is commutative and idempotent. */
export function mergeProgress(a: Progress, b: Progress): Progress {
  return {
    schema: PROGRESS_SCHEMA,
    labs: mergeEach(a.labs, b.labs, mergeLabs),
    items: mergeEach(a.items, b.items, mergeItems),
  };
}

function mergeEach<Part>(
  a: Readonly<Record<string, Part>>,
  b: Readonly<Record<string, Part>>,
  merge: (a: Part, b: Part) => Part,
): Record<string, Part> {
  const entries: Record<string, Part> = {};
  for (const id of [...new Set([...Object.keys(a), ...Object.keys(b)])].toSorted()) {
    const left = a[id];
    const right = b[id];
    const part = left !== undefined && right !== undefined ? merge(left, right) : (left ?? right);
    if (part !== undefined) entries[id] = part;
  }
  return entries;
}

/** The work on each version of a lab, highest version first. */
export function versionsOf(lab: LabProgress | undefined): readonly LabWork[] {
  if (lab === undefined) return [];
  const { earlier = [], ...work } = lab;
  return [work, ...earlier];
}

/** The stored form of work on any versions of a lab. Work on the same version is merged. */
export function withVersions(work: LabWork, others: readonly LabWork[]): LabProgress {
  const byVersion = new Map<number, LabWork>();
  for (const entry of [work, ...others])
    byVersion.set(entry.version, mergeWork(byVersion.get(entry.version) ?? entry, entry));
  const [highest = work, ...earlier] = [...byVersion.values()].toSorted((a, b) => b.version - a.version);
  return earlier.length === 0 ? highest : { ...highest, earlier };
}

function mergeLabs({ earlier = [], ...work }: LabProgress, otherLab: LabProgress): LabProgress {
  return withVersions(work, [...earlier, ...versionsOf(otherLab)]);
}

function mergeWork(a: LabWork, b: LabWork): LabWork {
  const chosen = rankOfLab(a) >= rankOfLab(b) ? a : b;
  const best = a.best && b.best ? betterOf(a.best, b.best) : (a.best ?? b.best);
  const counts = { attempts: Math.max(a.attempts, b.attempts), hints: Math.max(a.hints, b.hints) };
  return { ...chosen, ...counts, ...(best === undefined ? {} : { best }) };
}

function betterOf(a: BestWork, b: BestWork): BestWork {
  const lead = scoreOf(a) - scoreOf(b) || a.maxPoints - b.maxPoints;
  return a === b || lead > 0 || (lead === 0 && contentsOf(a) >= contentsOf(b)) ? a : b;
}

/** A sort key: passed, then points, then time. The contents break ties, so that the merge order does not matter. */
function rankOfLab(lab: LabWork): string {
  const numbers = [lab.passed ? 1 : 0, lab.points, lab.savedAt].map((number) => String(number).padStart(16, "0"));
  return [
    ...numbers,
    JSON.stringify([lab.maxPoints, sortedEntries(lab.files), sortedEntries(lab.answers), lab.commands]),
  ].join(" ");
}

function sortedEntries<Part>(texts: Readonly<Record<string, Part>>): readonly (readonly [string, Part])[] {
  return Object.entries(texts).toSorted(([a], [b]) => (a < b ? -1 : 1));
}

/** Combines answers to the same question. If the question was rewritten in between, only the later answer is kept. */
function mergeItems(a: ItemProgress, b: ItemProgress): ItemProgress {
  const later = rankOfItem(a) >= rankOfItem(b) ? a : b;
  if (a.hash !== b.hash) return later;
  const first = stricterOf(a, b);
  const history = latestAnswers([...(a.history ?? []), ...(b.history ?? [])]);
  return {
    ...later,
    isRight: a.isRight || b.isRight,
    wasRightFirst: first.wasRightFirst,
    attempts: Math.max(a.attempts, b.attempts),
    savedAt: Math.max(a.savedAt, b.savedAt),
    ...(history.length === 0 ? {} : { history }),
  };
}

function rankOfItem(item: ItemProgress): string {
  const numbers = [item.savedAt, item.attempts].map((number) => String(number).padStart(16, "0"));
  const { hash = "", wasSure = false } = item;
  return [...numbers, hash, String(wasSure), "wasSure" in item, String(item.isRight), String(item.wasRightFirst)].join(
    " ",
  );
}

/** Prefers the copy whose first answer was wrong. */
function stricterOf(a: ItemProgress, b: ItemProgress): ItemProgress {
  return a.wasRightFirst ? b : a;
}

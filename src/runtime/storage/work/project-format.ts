// A project as it is stored and exported.
import type { FileTexts } from "@workbook/labs";
import { isLines, isRecord, isTime } from "../../protocol/record.ts";

export const PROJECT_PREFIX = "workbook.project.";
export const PROJECT_SCHEMA = "workbook.project/v1";

export interface Project {
  readonly schema: string;
  readonly id: string;
  readonly savedAt: number;
  readonly current: FileSet;
  /** Oldest first. */
  readonly history: readonly StoredVersion[];
  readonly texts: readonly string[];
  /** Which kind of versions was removed to make room. It is set until the learner dismisses the notice. */
  readonly thinned?: "automatic" | "milestones" | undefined;
}

export interface FileSet {
  readonly files: FileTexts;
  /** When the learner last changed the files. Looking at them does not count. */
  readonly editedAt: number;
  /** The stage in which that happened. */
  readonly stage: number;
  /** The furthest stage whose starter files were added, so that a deleted one does not return. */
  readonly reached: number;
  /** The furthest stage that these files have solved, or that a checkpoint has solved for them. */
  readonly completed: number;
}

/** Why a version was kept. If several reasons apply to the same files, the first one is shown. */
export const REASONS = [
  "solved",
  "left",
  "replaced",
  "deleted",
  "overwritten",
  "merged",
  "cluster",
  "link",
  "damaged",
] as const;

export interface Version extends FileSet {
  readonly reason: (typeof REASONS)[number];
}

/** Versions share most of their files, so each file is an index into the project's `texts`. */
export interface StoredVersion extends Omit<Version, "files"> {
  readonly files: Readonly<Record<string, number>>;
}

export function isProject(value: unknown): value is Project {
  const { schema, current, history, texts } = isRecord(value) ? value : {};
  return (
    schema === PROJECT_SCHEMA &&
    isFileSet(current, (text) => typeof text === "string") &&
    isLines(texts) &&
    Array.isArray(history) &&
    history.every((version) => isVersion(version, texts))
  );
}

function isVersion(value: unknown, texts: readonly string[]): boolean {
  const isIndex = (index: unknown): boolean => typeof index === "number" && index in texts;
  return isRecord(value) && REASONS.some((reason) => reason === value["reason"]) && isFileSet(value, isIndex);
}

function isFileSet(value: unknown, isContent: (content: unknown) => boolean): boolean {
  const { files, editedAt, stage, reached, completed } = isRecord(value) ? value : {};
  const hasNumbers = [editedAt, stage, reached, completed].every(isTime);
  return hasNumbers && isRecord(files) && Object.values(files).every(isContent);
}

import { type AttemptStore, createAttemptStore, isAmount } from "./attempt-store.ts";
import { isLines } from "./progress.ts";
import { mergeProjects, newProject, type Project, PROJECT_SCHEMA, REASONS, withKept } from "./project-history.ts";
import { isRecord } from "./record.ts";

/** A project's files and history share a key, so full storage cannot take new files and refuse the version before them. */
export const projectStore: AttemptStore<Project> = createAttemptStore<Project>({
  prefix: "workbook.project.",
  schema: PROJECT_SCHEMA,
  isValid: ({ current, history, texts }) =>
    isFileSet(current, (text) => typeof text === "string") &&
    isLines(texts) &&
    Array.isArray(history) &&
    history.every((version) => isVersion(version, texts)),
  merge: mergeProjects,
});

/** Unreadable text becomes the only file of a version, so that further work does not overwrite it. */
export function storedProject(id: string): Project | undefined {
  const found = projectStore.find(id);
  if (found === undefined || !("damaged" in found)) return found;
  const empty = { files: {}, editedAt: 0, stage: 1, reached: 0, completed: 0 };
  const files = { "unreadable.txt": found.damaged };
  return withKept(newProject(id, empty), [{ ...empty, files, editedAt: Date.now(), reason: "damaged" }]);
}

function isVersion(value: unknown, texts: readonly string[]): boolean {
  const isIndex = (index: unknown): boolean => typeof index === "number" && index in texts;
  return isRecord(value) && REASONS.some((reason) => reason === value["reason"]) && isFileSet(value, isIndex);
}

function isFileSet(value: unknown, isContent: (content: unknown) => boolean): boolean {
  const { files, editedAt, stage, reached, completed } = isRecord(value) ? value : {};
  const hasNumbers = [editedAt, stage, reached, completed].every((one) => isAmount(one) && Number.isInteger(one));
  return hasNumbers && isRecord(files) && Object.values(files).every(isContent);
}

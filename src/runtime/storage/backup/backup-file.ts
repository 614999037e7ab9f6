// The exported file: the progress, with further lists that releases up to 0.3.0 neither wrote nor read.
import { storageText } from "../../../text/storage.ts";
import { isAmount } from "../attempt-store.ts";
import { isDraft } from "../../protocol/draft.ts";
import { type ExamAttempt, examStore } from "../work/exam-attempt.ts";
import { type IncidentAttempt, incidentStore } from "../work/incident-attempt.ts";
import type { DatedMoment } from "../moment-store.ts";
import { isMoment } from "../../protocol/moment.ts";
import { type Progress, readProgress } from "../progress.ts";
import type { Project } from "../work/project-format.ts";
import { projectStore } from "../work/project-store.ts";
import { isLines, isRecord } from "../../protocol/record.ts";

export interface Backup extends Progress {
  readonly incidents: readonly IncidentAttempt[];
  readonly papers: readonly ExamAttempt[];
  readonly clusters: readonly DatedMoment[];
  readonly projects: readonly Project[];
}

export const BACKUP_MEBIBYTES_MAX = 32;
export const BACKUP_BYTES_MAX: number = BACKUP_MEBIBYTES_MAX * 1024 * 1024;

/** How many damaged entries an error names. */
const NAMED_MAX = 5;

type ReadBackup =
  | { readonly kind: "read"; readonly backup: Backup }
  | { readonly kind: "damaged"; readonly why: string };

/** Reads an export of any release. One damaged entry makes the whole file unreadable. */
export function readBackup(text: string): ReadBackup {
  const read = readProgress(text);
  if (read.kind === "damaged") return read;
  const fields = JSON.parse(text) as Readonly<Record<string, unknown>>;
  const damaged = [...["labs", "items"].filter((name) => !isRecord(fields[name] ?? {})), ...read.lost];
  const listOf = <Entry>(name: string, isEntry: (value: unknown) => value is Entry): readonly Entry[] => {
    const list = fields[name] ?? [];
    if (!Array.isArray(list)) {
      damaged.push(name);
      return [];
    }
    for (const [index, entry] of list.entries()) if (!isEntry(entry)) damaged.push(`${name}[${index}]`);
    return list as readonly Entry[];
  };
  const backup = {
    ...read.progress,
    incidents: listOf("incidents", incidentStore.isAttempt),
    papers: listOf("papers", examStore.isAttempt),
    clusters: listOf("clusters", isCluster),
    projects: listOf("projects", projectStore.isAttempt),
  };
  if (damaged.length === 0) return { kind: "read", backup };
  const entries = damaged.slice(0, NAMED_MAX).join(", ") + (damaged.length > NAMED_MAX ? ", …" : "");
  return { kind: "damaged", why: storageText.damagedEntries({ entries }) };
}

function isCluster(value: unknown): value is DatedMoment {
  const { moment, transcript, commands, draft, usedAt } = isRecord(value) ? value : {};
  if (draft !== undefined && !isDraft(draft)) return false;
  return isMoment(moment) && typeof transcript === "string" && isLines(commands) && isAmount(usedAt);
}

/** The file's text. An export must stay small enough to be imported, so the largest clusters may have to be omitted. */
export function writeBackup(
  backup: Backup,
  bytesMax: number = BACKUP_BYTES_MAX,
): { readonly text: string; readonly omitted: readonly string[] } {
  const largestFirst = backup.clusters
    .map((cluster) => ({ id: cluster.moment.lab, bytes: bytesOf(cluster) }))
    .toSorted((a, b) => b.bytes - a.bytes);
  const omitted: string[] = [];
  let excess = bytesOf(backup) - bytesMax;
  for (const { id, bytes } of largestFirst) {
    if (excess <= 0) break;
    omitted.push(id);
    excess -= bytes;
  }
  const clusters = backup.clusters.filter(({ moment }) => !omitted.includes(moment.lab));
  return { text: textOf({ ...backup, clusters }), omitted };
}

function textOf(value: Backup | DatedMoment): string {
  return JSON.stringify(value, null, 2);
}

function bytesOf(value: Backup | DatedMoment): number {
  return new TextEncoder().encode(textOf(value)).length;
}

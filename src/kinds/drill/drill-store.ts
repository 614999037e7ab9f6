// The drill's work, kept for the life of the tab. Manifests may hold Secrets, so it is only in `sessionStorage`, and in
// no export. What does not fit there stays in memory, and so outlasts a visit to a chapter, but not a reload.
import type { Assumptions, DrillResult } from "@workbook/labs";
import { isRecord } from "../../runtime/protocol/record.ts";
import { ignoreErrors } from "../../runtime/storage/ignore-errors.ts";
import { deletionMark } from "../../runtime/storage/progress-store.ts";
import type { DrillCell } from "./protocol.ts";

export interface Application {
  readonly files: Readonly<Record<string, string>>;
  /** Sentences about what was not read. */
  readonly skipped: readonly string[];
  /** The files that were left unread because of the limits. */
  readonly unread?: readonly string[];
  /** The chosen values files, in order. */
  readonly values: readonly string[];
  /** The name of the charts' release. */
  readonly release?: string | undefined;
  /** The one chart or kustomization to try. */
  readonly scope?: string | undefined;
}

/** A patch that the reader has applied, with the failures that it was found for, and their assumptions. */
export interface AppliedPatch {
  readonly text: string;
  readonly assumptions: Assumptions;
  readonly results: readonly DrillResult[];
}

/** Whatever is absent is as the page first shows it. */
export interface DrillWork {
  readonly application?: Application | undefined;
  readonly assumptions?: Assumptions | undefined;
  readonly patches?: readonly AppliedPatch[] | undefined;
  readonly chosen?: DrillCell | undefined;
  /** What was typed into the editor stays there until the drills have run with it. */
  readonly draft?: string | undefined;
  readonly isEditing?: boolean | undefined;
  /** Set after a reload, if the rest of the work did not fit. */
  readonly isPartial?: true | undefined;
}

export interface KeptDrill {
  readonly work: DrillWork;
  /** Whether a reload would lose some of it. */
  readonly isAtRisk: boolean;
}

const KEY = "workbook.drill";

/** Browsers give a tab about 5 MB, and some count two bytes for a character. The labs need room there too. */
const LENGTH_MAX = 2_000_000;

/** With the deletion mark and the stored text as this page last saw them. */
let memory: (KeptDrill & { readonly mark: string; readonly text: string | undefined }) | undefined;

/** The same object until the work is kept again, Delete all runs in any tab, or another page of this tab changes it. */
export function keptDrill(): KeptDrill {
  const mark = deletionMark();
  if (memory?.mark === mark && memory.text === storedText()) return memory;
  const work = workIn(storedText(), mark);
  if (work === undefined) forgetDrill();
  memory = { work: work ?? {}, isAtRisk: false, mark, text: storedText() };
  return memory;
}

/** Stores as much as fits. An earlier version never stays, because it would pass for the latest. */
export function keepDrill(work: DrillWork): KeptDrill {
  const mark = deletionMark();
  const { assumptions, draft, isEditing } = work;
  const versions: readonly DrillWork[] = [
    work,
    { assumptions, draft, isEditing, isPartial: true },
    { assumptions, isPartial: true },
  ];
  forgetDrill();
  let stored: DrillWork | undefined;
  for (const version of versions) if (stored === undefined && store(version, mark)) stored = version;
  memory = { work, isAtRisk: stored !== work, mark, text: storedText() };
  return memory;
}

export function forgetDrill(): void {
  ignoreErrors(() => sessionStorage.removeItem(KEY));
  memory = undefined;
}

/** Returns whether it was stored. */
function store(work: DrillWork, mark: string): boolean {
  // The files can have 64 MiB, which would take too long to convert at each key press.
  const fileLength = Object.values(work.application?.files ?? {}).reduce((sum, text) => sum + text.length, 0);
  if (fileLength > LENGTH_MAX) return false;
  const text = JSON.stringify({ mark, work });
  if (text.length <= LENGTH_MAX) ignoreErrors(() => sessionStorage.setItem(KEY, text));
  return storedText() === text;
}

function storedText(): string | undefined {
  return ignoreErrors(() => sessionStorage.getItem(KEY)) ?? undefined;
}

/** Undefined if the text is damaged, or was stored before Delete all. */
function workIn(text: string | undefined, mark: string): DrillWork | undefined {
  const stored = ignoreErrors((): unknown => JSON.parse(text ?? ""));
  return isRecord(stored) && stored["mark"] === mark && isRecord(stored["work"]) ? stored["work"] : undefined;
}

// Reduces what each command has read and written to one effect. A read on a node or in a container names only the node
// or the Pod, and a program other than kubectl that fails before it writes counts as a look.
import { accessesOf, type CommandAccesses, outcomeOf, type World } from "@workbook/engine";
import { isHomeFile } from "../console/files.ts";
import { isWriteFileCommand } from "../console/write-commands.ts";
import { commandIndexes, type TypedCommand } from "../protocol/command-log.ts";
import { type CommandSummary, firstLineOf } from "../protocol/command-summary.ts";
import { isRecordedPause } from "../protocol/submission-limits.ts";
import type { LabState } from "./lab-state.ts";

type Summary = Omit<CommandSummary, "index">;
type Access = CommandAccesses["reads"][number];

/** Every frame has the summaries, and they stay the same once a command and its jobs have ended. */
const finished = new WeakMap<TypedCommand, Summary>();

/** Oldest first, without the lines that stand for pauses and for the editor's changes. */
export function summarizeCommands({ head, typed, origin }: LabState): readonly CommandSummary[] {
  const indexes = commandIndexes(typed, origin);
  return typed.flatMap((entry, at) =>
    entry.command === 0 ? [] : [{ ...summaryOf(head, entry), index: indexes[at] ?? 0 }],
  );
}

export function summaryOf(world: World, entry: TypedCommand): Summary {
  return finished.get(entry) ?? summarize(world, entry);
}

function summarize(world: World, entry: TypedCommand): Summary {
  const accesses = accessesOf(world, entry.command);
  const { exitCode = 0, stderr } = outcomeOf(world, entry.command);
  const summary = {
    line: firstLineOf(entry.line),
    effect: classify(entry.line, accesses),
    hasFailed: exitCode !== 0 && entry.isInterrupted !== true && !isRecordedPause(entry.line),
    missesObject: stderr.includes("Error from server (NotFound)"),
    changesCluster: accesses.writes.some(({ place }) => place !== "laptop"),
    appliesFiles: appliesFiles(accesses),
  };
  if (accesses.isComplete) finished.set(entry, summary);
  return summary;
}

function classify(line: string, { reads, writes, hasOnlyTried }: CommandAccesses): Summary["effect"] {
  if (writes.length === 0) return hasOnlyTried ? "tried" : "looked";
  if (isWriteFileCommand(line) && writes.every(isOwnFile)) return "edited";
  const hasLooked = reads.some(({ place }) => place !== "laptop");
  return hasLooked && writes.every((write) => write.how === "created" && isOwnFile(write)) ? "saved" : "changed";
}

/** Where Docker and Podman keep their images. */
const IMAGE_STORES = "/var/lib/";

function appliesFiles({ reads, writes, hasOnlyTried }: CommandAccesses): boolean {
  if (writes.some(({ place }) => place === "git")) return true;
  const isStored = ({ how, place, name }: Access): boolean =>
    how !== "deleted" && (place === "api" || name.startsWith(IMAGE_STORES));
  // `kubectl apply` sends nothing for an object that already matches its file.
  return reads.some(isOwnFile) && (writes.some(isStored) || hasOnlyTried);
}

function isOwnFile({ place, name }: Access): boolean {
  return place === "laptop" && isHomeFile(name);
}

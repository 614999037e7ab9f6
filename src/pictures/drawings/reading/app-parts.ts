// Reads the settings of an application, and the things that it needs or produces.
import type { World } from "@workbook/engine";
import { type AppOptions, type PartOptions, patternOf } from "@workbook/labs";
import { about, allOf, namespaceFlag, pairPattern, printed, reading, specOf } from "./clues.ts";
import { outputLinesOf } from "./commands.ts";
import { allPodsOf, isReadyAndLasting, socketsOf } from "./groups.ts";
import type { GroupMark, PartMark } from "./marks.ts";
import { type Clue, coverOf, type Sight } from "./sight.ts";

export function partsOf(world: World, app: AppOptions): readonly PartMark[] {
  return (app.parts ?? []).map((part) => partOf(world, app, part));
}

function partOf(world: World, app: AppOptions, part: PartOptions): PartMark {
  const { kind, name, command, wanted, matches, diagnosis: isDiagnosis } = part;
  const lines = command === undefined ? pageOf(world, app) : outputLinesOf(world, command);
  const isWanted = (line: string): boolean => (matches === undefined ? line === wanted : patternOf(matches).test(line));
  const value = lines.find((line) => isWanted(line)) ?? lines[0] ?? "";
  const mark = { kind, name, value, wanted, isDiagnosis, look: part.look ?? command };
  if ((wanted ?? matches) === undefined) return { ...mark, state: "plain" };
  if (isWanted(value)) return { ...mark, state: "right" };
  const needsPod = command === undefined || /\bexec\b/.test(command);
  return { ...mark, state: needsPod && !allPodsOf(world, app).some(isReadyAndLasting) ? "waiting" : "wrong" };
}

function pageOf(world: World, app: AppOptions): readonly string[] {
  const pod = allPodsOf(world, app).findLast(isReadyAndLasting);
  const [port] = socketsOf(world, pod);
  if (pod === undefined || port === undefined) return [];
  const path = `/api/v1/namespaces/${pod.metadata.namespace}/pods/${pod.metadata.name}:${port}/proxy/`;
  return outputLinesOf(world, `kubectl get --raw ${path}`).flatMap((line) => line.replace(/<[^>]*>/g, "").trim() || []);
}

export function isTroubled({ state }: PartMark): boolean {
  return state === "wrong" || state === "waiting";
}

/** Leaves out the parts whose mere presence would give the cause away, until the learner has seen them. */
export function seenParts(hasSeen: Sight, parts: readonly PartMark[], app: GroupMark): readonly PartMark[] {
  return parts.filter((part) => part.isDiagnosis !== true || !isTroubled(part) || hasSeen(partClues(part, app)));
}

/** A part that has no Pod to be read from has no value to cover. */
export function coverPart(hasSeen: Sight, part: PartMark, app: GroupMark): PartMark {
  const { kind, name, state, look } = part;
  if (state === "waiting" || isPageWithoutLook(part)) return part;
  const cover = coverOf(hasSeen, look ?? describeCommand(app), partClues(part, app));
  return cover === undefined ? part : { kind, name, value: "", state: "hidden", cover };
}

/** The picture requests such a page itself, so a "?" would have no command to offer. */
export function isPageWithoutLook({ kind, look, state }: PartMark): boolean {
  return kind === "page" && look === undefined && state !== "waiting";
}

function describeCommand({ kind, name, namespace }: GroupMark): string {
  const command = kind === undefined ? "get all" : `describe ${kind.toLowerCase()} ${name}`;
  return `kubectl ${command}${namespaceFlag(namespace)}`;
}

/** A shorter value, such as a number, is in many outputs by chance. */
const DISTINCT_LENGTH_MIN = 6;

export function partClues({ kind, name, value, look }: PartMark, app: GroupMark): readonly Clue[] {
  // Its own command tells its absence too, even with an error.
  const own = look === undefined ? [] : [{ command: allOf(look), shows: [/^/] }];
  if (app.kind === undefined) return [...own, { command: reading("pods", "deployments") }];
  if (value === "") return [...own, kind === "file" ? { command: /\bls\b/ } : specOf(app.name)];
  const clue = printed(kind === "label" ? pairPattern(value) : value);
  return [...own, ...(value.length >= DISTINCT_LENGTH_MIN ? [clue] : about(name ?? app.name, clue))];
}

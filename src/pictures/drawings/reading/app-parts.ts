// Reads the settings of an application, and the things that it needs or produces.
import type { World } from "@workbook/engine";
import { type AppOptions, type PartOptions, patternOf } from "@workbook/labs";
import { outputLinesOf } from "./commands.ts";
import { allPodsOf, isReadyAndLasting, socketsOf } from "./groups.ts";
import type { PartMark } from "./marks.ts";

export function partsOf(world: World, app: AppOptions): readonly PartMark[] {
  return (app.parts ?? []).map((part) => partOf(world, app, part));
}

function partOf(world: World, app: AppOptions, part: PartOptions): PartMark {
  const { kind, name, command, wanted, matches, diagnosis: isDiagnosis } = part;
  const lines = command === undefined ? pageOf(world, app) : outputLinesOf(world, command);
  const isWanted = (line: string): boolean => (matches === undefined ? line === wanted : patternOf(matches).test(line));
  const value = lines.find((line) => isWanted(line)) ?? lines[0] ?? "";
  const mark = { kind, name, value, wanted, isDiagnosis };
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

/** The parts that a live picture draws. */
export function liveParts(parts: readonly PartMark[]): readonly PartMark[] {
  return parts.filter((part) => part.isDiagnosis !== true || !isTroubled(part));
}

export function hiddenPart({ kind, name }: PartMark): PartMark {
  return { kind, name, value: "", state: "hidden" };
}

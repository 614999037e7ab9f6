// A link to a year holds its measures, and none of the files.
import { NODE_STATES, POD_STATES, SAMPLES_PER_DAY, type YearPlan } from "@workbook/labs";
import { packJson, unpackJson } from "../../../runtime/protocol/packed-json.ts";
import { isRecord } from "../../../runtime/protocol/record.ts";
import { YEAR_SOURCES, type YearSide } from "../../../kinds/project/year-protocol.ts";

export const YEAR_PREFIX = "#year=";

export function packYear(plan: YearPlan, sides: readonly YearSide[]): Promise<string> {
  return packJson({ plan: outlineOf(plan), sides });
}

/** `outdated` if the project has other days or measures by now. */
export async function unpackYear(plan: YearPlan, text: string): Promise<readonly YearSide[] | "damaged" | "outdated"> {
  let value: unknown;
  try {
    value = JSON.parse((await unpackJson(text)) ?? "");
  } catch {
    return "damaged";
  }
  if (!isRecord(value) || typeof value["plan"] !== "string") return "damaged";
  if (value["plan"] !== outlineOf(plan)) return "outdated";
  const { sides } = value;
  if (!isList(sides, [2, 2], (side) => isSide(plan, side))) return "damaged";
  const [earlier, later] = sides as readonly [YearSide, YearSide];
  const count = later.samples.length;
  return count === earlier.samples.length && count % SAMPLES_PER_DAY === 0 ? [earlier, later] : "damaged";
}

function outlineOf({ days, measures }: YearPlan): string {
  return [...days.map(({ id }) => id), ...measures].join();
}

const NAME_LENGTH_MAX = 63;
const NODES_MAX = 100;
const PODS_MAX = 500;

function isSide({ days, measures }: YearPlan, side: unknown): boolean {
  const count = days.length * SAMPLES_PER_DAY;
  const isTally = (tally: unknown): boolean => isList(tally, [2, 2], Number.isSafeInteger);
  const isSample = (sample: unknown): boolean =>
    isRecord(sample) &&
    isList(sample["tallies"], [measures.length, measures.length], isTally) &&
    (sample["scene"] === undefined || isList(sample["scene"], [0, NODES_MAX], isNode));
  return (
    isRecord(side) &&
    isAmong(YEAR_SOURCES, side["source"]) &&
    Number.isSafeInteger(side["stage"]) &&
    isList(side["samples"], [SAMPLES_PER_DAY, count], isSample)
  );
}

function isNode(node: unknown): boolean {
  const isPod = (pod: unknown): boolean => Array.isArray(pod) && isName(pod[0]) && isAmong(POD_STATES, pod[1]);
  return (
    isRecord(node) &&
    isName(node["name"]) &&
    isAmong(NODE_STATES, node["state"]) &&
    isList(node["pods"], [0, PODS_MAX], isPod)
  );
}

function isName(value: unknown): boolean {
  return typeof value === "string" && value.length <= NAME_LENGTH_MAX;
}

function isAmong(known: readonly unknown[], value: unknown): boolean {
  return known.includes(value);
}

function isList(value: unknown, [least, most]: readonly [number, number], isItem: (item: unknown) => boolean): boolean {
  return Array.isArray(value) && value.length >= least && value.length <= most && value.every((item) => isItem(item));
}

// Cron schedules, with the behavior and the messages of github.com/robfig/cron/v3 ParseStandard.
import { parseDuration } from "./duration.ts";

/** When a CronJob runs: sets of minutes, hours and days, or a fixed interval. */
export type Schedule =
  | {
      readonly kind: "calendar";
      readonly minutes: ReadonlySet<number>;
      readonly hours: ReadonlySet<number>;
      readonly days: ReadonlySet<number>;
      readonly months: ReadonlySet<number>;
      readonly weekdays: ReadonlySet<number>;
      /** If day or weekday is `*`, a date must match both. Otherwise it must match either. */
      readonly isAnyDay: boolean;
      readonly isAnyWeekday: boolean;
    }
  | { readonly kind: "every"; readonly millis: number };

const DESCRIPTORS: Readonly<Record<string, string>> = {
  "@yearly": "0 0 1 1 *",
  "@annually": "0 0 1 1 *",
  "@monthly": "0 0 1 * *",
  "@weekly": "0 0 * * 0",
  "@daily": "0 0 * * *",
  "@midnight": "0 0 * * *",
  "@hourly": "0 * * * *",
};

interface Bounds {
  readonly min: number;
  readonly max: number;
  /** The names of the values from `min` on. */
  readonly names: readonly string[];
}

/** Minute, hour, day of month, month, day of week. Sunday is 0, never 7. */
const FIELDS: readonly Bounds[] = [
  { min: 0, max: 59, names: [] },
  { min: 0, max: 23, names: [] },
  { min: 1, max: 31, names: [] },
  { min: 1, max: 12, names: "jan feb mar apr may jun jul aug sep oct nov dec".split(" ") },
  { min: 0, max: 6, names: "sun mon tue wed thu fri sat".split(" ") },
];

interface Range {
  readonly start: number;
  readonly end: number;
  readonly step: number;
  /** `*` or `?`, without a step above 1. */
  readonly isAny: boolean;
}

/** Parses a schedule, or returns an error message. */
export function parseSchedule(text: string): Schedule | string {
  if (text === "") return "empty spec string";
  if (text.startsWith("@every ")) return parseInterval(text);
  if (text.startsWith("@") && DESCRIPTORS[text] === undefined) return `unrecognized descriptor: ${text}`;
  const parts = (DESCRIPTORS[text] ?? text).split(/\s+/).filter((part) => part !== "");
  if (parts.length !== FIELDS.length) {
    return `expected exactly ${FIELDS.length} fields, found ${parts.length}: [${parts.join(" ")}]`;
  }
  const parsed = FIELDS.map((bounds, index) =>
    (parts[index] ?? "").split(",").flatMap((range) => (range === "" ? [] : [parseRange(range, bounds)])),
  );
  const problem = parsed.flat().find((range) => typeof range === "string");
  if (problem !== undefined) return problem;
  const rangesOf = (field: number): readonly Range[] =>
    (parsed[field] ?? []).filter((range) => typeof range !== "string");
  const setOf = (field: number): ReadonlySet<number> => new Set(rangesOf(field).flatMap(valuesOf));
  return {
    kind: "calendar",
    minutes: setOf(0),
    hours: setOf(1),
    days: setOf(2),
    months: setOf(3),
    weekdays: setOf(4),
    isAnyDay: rangesOf(2).some(({ isAny }) => isAny),
    isAnyWeekday: rangesOf(4).some(({ isAny }) => isAny),
  };
}

/** An interval is a whole number of seconds, and at least one. */
function parseInterval(text: string): Schedule | string {
  const duration = parseDuration(text.slice("@every ".length));
  if (duration.kind === "refused") return `failed to parse duration ${text}: ${duration.message}`;
  return { kind: "every", millis: Math.max(1, Math.floor(duration.millis / 1000)) * 1000 };
}

function valuesOf({ start, end, step }: Range): readonly number[] {
  return Array.from({ length: Math.floor((end - start) / step) + 1 }, (_, index) => start + index * step);
}

function parseRange(text: string, bounds: Bounds): Range | string {
  const [head, stepText, ...moreSteps] = text.split("/");
  const [first, second = first, ...moreEnds] = head.split("-");
  const isAll = ["*", "?"].includes(first);
  if (!isAll && moreEnds.length > 0) return `too many hyphens: ${text}`;
  if (moreSteps.length > 0) return `too many slashes: ${text}`;
  const start = isAll ? bounds.min : parseNumber(first, bounds);
  if (typeof start === "string") return start;
  const last = isAll ? bounds.max : parseNumber(second, bounds);
  if (typeof last === "string") return last;
  const step = parseNumber(stepText ?? "1");
  if (typeof step === "string") return step;
  const end = stepText !== undefined && !head.includes("-") ? bounds.max : last;
  return withinBounds({ start, end, step, isAny: isAll && step === 1 }, bounds, text);
}

function withinBounds(range: Range, { min, max }: Bounds, text: string): Range | string {
  const { start, end, step } = range;
  if (start < min) return `beginning of range (${start}) below minimum (${min}): ${text}`;
  if (end > max) return `end of range (${end}) above maximum (${max}): ${text}`;
  if (start > end) return `beginning of range (${start}) beyond end of range (${end}): ${text}`;
  return step === 0 ? `step of range should be a positive number: ${text}` : range;
}

function parseNumber(text: string, bounds?: Bounds): number | string {
  const index = bounds?.names.indexOf(text.toLowerCase()) ?? -1;
  if (bounds !== undefined && index >= 0) return bounds.min + index;
  if (!/^[-+]?\d+$/.test(text)) {
    return `failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`;
  }
  const value = Number(text);
  return value < 0 ? `negative number (${value}) not allowed: ${text}` : value;
}

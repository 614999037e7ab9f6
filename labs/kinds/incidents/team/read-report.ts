// Reads the words of a learner's report. It takes an object as kubectl or a sentence would name it, and a value in any
// usual unit.
import { builtInKinds } from "@workbook/engine";

/** An object, or with the kind `alert` an alerting rule. */
export interface Named {
  readonly kind: string;
  readonly name: string;
}

export interface Value {
  readonly written: string;
  /** A time is in milliseconds. `none` is a bare number. */
  readonly unit: "percent" | "time" | "none";
  readonly amount: number;
}

/**
 * Returns what the first name in the report may mean: several objects if they share it, and the report gives no kind.
 * A namespace counts only if nothing else is named, because it usually says where the object is.
 */
export function objectsNamed(report: string, known: readonly Named[]): readonly Named[] {
  const words = report.toLowerCase().match(/[a-z0-9](?:[\w.-]*[a-z0-9])?/g) ?? [];
  const named = (name: string): readonly Named[] => known.filter((object) => object.name.toLowerCase() === name);
  const mentions = words.flatMap((word, index) => {
    const [before = "", next = ""] = [words[index - 1], words[index + 1]];
    if (before === "n") return [];
    // `ingress controller` is one name, and `api.shop` is a name with its namespace.
    const candidates = [`${word}-${next}`, word, word.split(".")[0]].map(named).find(({ length }) => length > 0) ?? [];
    const ofKind = (kind: string | undefined): readonly Named[] => candidates.filter((object) => object.kind === kind);
    const kinds = [before, next, words[index - 2] ?? ""].map(kindNamed);
    const objects = kinds.map(ofKind).find(({ length }) => length > 0) ?? candidates;
    const isNamespace = objects.some(({ kind }) => kind === "Namespace");
    return objects.length === 0 ? [] : [{ objects, isNamespace }];
  });
  return (mentions.find(({ isNamespace }) => !isNamespace) ?? mentions[0])?.objects ?? [];
}

function kindNamed(word: string): string | undefined {
  const [type] = word.split(".");
  return builtInKinds.find(({ singular, plural, shortNames }) => [singular, plural, ...shortNames].includes(type))
    ?.kind;
}

const MILLIS: readonly (readonly [unit: string, millis: number])[] = [
  ["ms|msecs?|millis(?:econds?)?|毫秒", 1],
  ["s|secs?|seconds?|秒", 1000],
  ["m|mins?|minutes?|分钟?", 60_000],
  ["h|hours?|小时", 3_600_000],
];

const NUMBER = String.raw`(\d{1,9}(?:[.,]\d{1,9})?|\.\d{1,9})`;
const TIME_PART = `${NUMBER} ?(${MILLIS.map(([unit]) => unit).join("|")})(?![a-z])`;

/** The forms of a value, the most specific first. */
const FORMS: readonly (readonly [
  pattern: string,
  unit: Value["unit"],
  amountOf: (match: RegExpExecArray) => number,
])[] = [
  [`${NUMBER} ?(?:[%％]|per ?cent)`, "percent", ([, share]) => numberOf(share)],
  [`(?:${TIME_PART} ?){1,3}`, "time", ([text]) => millisOf(text)],
  [String.raw`(\d{1,3}):(\d\d)`, "time", ([, minutes, seconds]) => 1000 * (60 * Number(minutes) + Number(seconds))],
  [
    `${NUMBER} ?(?:/|of|out of|in) ?${NUMBER}`,
    "percent",
    ([, part, whole]) => (100 * numberOf(part)) / numberOf(whole),
  ],
  [NUMBER, "none", ([, amount]) => numberOf(amount)],
];

/** The values in a report, the first of each form. The digits in a name such as `worker-1` are none. */
export function valuesIn(report: string): readonly Value[] {
  const values = FORMS.flatMap(([pattern, unit, amountOf]) => {
    const match = new RegExp(String.raw`(?<![\w./-])${pattern}(?![\w-])`).exec(report.toLowerCase());
    return match === null ? [] : [{ written: match[0].trim(), unit, amount: amountOf(match) }];
  });
  const withUnits = values.filter(({ unit }) => unit !== "none");
  return withUnits.length > 0 ? withUnits : values;
}

function millisOf(text: string): number {
  return [...text.matchAll(new RegExp(TIME_PART, "g"))].reduce((sum, [, amount, unit = ""]) => {
    const [, millis = 0] = MILLIS.find(([names]) => new RegExp(`^(?:${names})$`).test(unit)) ?? [];
    return sum + numberOf(amount) * millis;
  }, 0);
}

function numberOf(text = ""): number {
  return Number(text.replace(",", "."));
}

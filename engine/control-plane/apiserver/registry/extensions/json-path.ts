// After kubernetes v1.36 client-go/util/jsonpath as printer columns use it: fields, indexes, slices, unions of indexes, wildcards, `..name` and `[?(@.type=="Ready")]`.

/** One step of a path. */
type JsonPathStep =
  | { readonly kind: "field"; readonly name: string }
  | { readonly kind: "anywhere"; readonly name: string }
  | { readonly kind: "indexes"; readonly indexes: readonly number[] }
  | { readonly kind: "slice"; readonly start: number; readonly end: number | undefined }
  | { readonly kind: "all" }
  | { readonly kind: "filter"; readonly path: readonly string[]; readonly isEqual: boolean; readonly value: string };

export type JsonPath = readonly JsonPathStep[];

const STEPS: readonly (readonly [RegExp, (...groups: readonly string[]) => JsonPathStep])[] = [
  [/^\.([\w-]+)/, (name = "") => ({ kind: "field", name })],
  [/^\.\.([\w-]+)/, (name = "") => ({ kind: "anywhere", name })],
  [/^\.?\[(-?\d+(?:,-?\d+)*)\]/, (list = "") => ({ kind: "indexes", indexes: list.split(",").map(Number) })],
  [
    /^\.?\[(-?\d*):(-?\d*)\]/,
    (start = "", end = "") => ({ kind: "slice", start: Number(start), end: end === "" ? undefined : Number(end) }),
  ],
  [/^\.?\[(["'])(.*?)\1\]/, (_, name = "") => ({ kind: "field", name })],
  [/^(?:\.?\[\*\]|\.\*)/, () => ({ kind: "all" })],
  [
    /^\.?\[\?\(@((?:\.[\w-]+)+)\s*(==|!=)\s*(["']?)(.*?)\3\)\]/,
    (path = "", operator = "", _ = "", value = "") => ({
      kind: "filter",
      path: path.slice(1).split("."),
      isEqual: operator === "==",
      value,
    }),
  ],
];

/** The steps of a path like `.spec.containers[0].image`, or undefined when it is not one. */
export function parseJsonPath(text: string): JsonPath | undefined {
  const steps: JsonPathStep[] = [];
  // A field name may hold escaped dots: `.metadata.labels.app\.io/name`.
  let rest = text.replaceAll(ESCAPED_FIELD, (_, name: string) => `['${name.replaceAll("\\.", ".")}']`);
  while (rest !== "") {
    const next = firstStep(rest);
    if (next === undefined) return undefined;
    steps.push(next.step);
    rest = rest.slice(next.length);
  }
  return steps;
}

function firstStep(text: string): { readonly step: JsonPathStep; readonly length: number } | undefined {
  for (const [pattern, toStep] of STEPS) {
    const [whole, ...groups] = pattern.exec(text) ?? [];
    if (whole !== undefined) return { step: toStep(...groups), length: whole.length };
  }
  return undefined;
}

const ESCAPED_FIELD = /\.((?:[\w/-]*\\\.)+[\w/-]+)/g;

/** Everything that the path finds. */
export function findAll(value: unknown, path: JsonPath): readonly unknown[] {
  let found: readonly unknown[] = [value];
  for (const step of path) found = found.flatMap((item) => stepInto(item, step));
  return found;
}

function stepInto(value: unknown, step: JsonPathStep): readonly unknown[] {
  if (typeof value !== "object" || value === null) return [];
  if (step.kind === "all") return childrenOf(value);
  if (step.kind === "field") return toMatches((value as Readonly<Record<string, unknown>>)[step.name]);
  if (step.kind === "anywhere") return findRecursively(value, step.name);
  if (!Array.isArray(value)) return [];
  const list = value as readonly unknown[];
  // If any index is out of range, nothing matches.
  if (step.kind === "indexes") {
    const items = step.indexes.map((index) => list.at(index));
    return items.includes(undefined) ? [] : items;
  }
  if (step.kind === "slice") return (step.end ?? 0) > list.length ? [] : list.slice(step.start, step.end);
  return list.filter((item) => (String(memberAt(item, step.path)) === step.value) === step.isEqual);
}

/** Returns an array's items, or an object's values sorted by key. */
function childrenOf(value: object): readonly unknown[] {
  if (Array.isArray(value)) return value;
  return Object.entries(value)
    .toSorted(([left], [right]) => (left < right ? -1 : 1))
    .map(([, member]): unknown => member);
}

function findRecursively(value: unknown, name: string): readonly unknown[] {
  if (typeof value !== "object" || value === null) return [];
  const directMatch = Array.isArray(value) ? [] : toMatches((value as Readonly<Record<string, unknown>>)[name]);
  return [...directMatch, ...childrenOf(value).flatMap((member) => findRecursively(member, name))];
}

function memberAt(value: unknown, path: readonly string[]): unknown {
  let member = value;
  for (const name of path) member = (member as Readonly<Record<string, unknown>> | undefined)?.[name];
  return member;
}

function toMatches(value: unknown): readonly unknown[] {
  return value === undefined ? [] : [value];
}

// Evaluates jq filters, following jq 1.8. A filter yields any number of outputs for each input. Inside `path(…)`, each
// output carries its path.
import { BUILT_INS } from "./built-ins.ts";
import { type Closure, type Outputs, pathsOf, type PathValue, valueOnly } from "./path-value.ts";
import { DEFINITIONS } from "./definitions.ts";
import { applyFormat } from "./formats.ts";
import type { Definition, Filter, Json, Pattern } from "./syntax.ts";
import {
  errorValueOf,
  jqError,
  notSimulatedError,
  isArray,
  isObject,
  isTrue,
  operate,
  partAt,
  type Path,
  describeValue,
  type PathKey,
  withoutPath,
  withPart,
} from "./values.ts";

/** One binding in a linked list of variables, functions and labels, innermost first. */
export interface Scope {
  readonly name: string;
  readonly value?: Json;
  readonly call?: (args: readonly Closure[], self: Scope) => Closure;
  readonly parent: Scope | undefined;
  /** The remaining evaluation budget, which stops endless filters. */
  readonly steps: { left: number };
}

export function* evaluate(filter: Filter, input: PathValue, scope: Scope): Outputs {
  scope.steps.left -= 1;
  if (scope.steps.left < 0) throw new Error("jq", { cause: "too long" });
  switch (filter.kind) {
    case "pipe":
      for (const intermediate of evaluate(filter.left, input, scope))
        yield* evaluate(filter.right, intermediate, scope);
      return;
    case "comma":
      yield* evaluate(filter.left, input, scope);
      return yield* evaluate(filter.right, input, scope);
    case "if":
      for (const { value } of evaluate(filter.condition, valueOnly(input), scope))
        yield* evaluate(isTrue(value) ? filter.yes : filter.no, input, scope);
      return;
    case "try":
      return yield* evaluateTry(filter, input, scope);
    case "else":
      return yield* evaluateAlternative(filter, input, scope);
    case "assignment":
      return yield* evaluateAssignment(filter, valueOnly(input), scope);
    case "bind":
      return yield* evaluateBinding(filter, input, scope);
    case "reduce":
    case "foreach":
      return yield* evaluateFold(filter, input, scope);
    case "define":
      return yield* evaluate(filter.body, input, defineFunction(filter.definition, scope));
    case "label":
      return yield* evaluateLabel(filter, input, scope);
    case "break":
      throw new Error("break", { cause: { label: findBinding(scope, `label ${filter.name}`) } });
    case "call":
      return yield* evaluateCall(filter, input, scope);
    default:
      return yield* evaluateTerm(filter, input, scope);
  }
}

type Term = Exclude<
  Filter,
  {
    kind:
      | "pipe"
      | "comma"
      | "if"
      | "try"
      | "else"
      | "assignment"
      | "bind"
      | "reduce"
      | "foreach"
      | "define"
      | "label"
      | "break"
      | "call";
  }
>;

function* evaluateTerm(filter: Term, input: PathValue, scope: Scope): Outputs {
  switch (filter.kind) {
    case "identity":
      return yield input;
    case "everything":
      return yield* recurse(input);
    case "literal":
      return yield { value: filter.value };
    case "text":
      return yield* interpolate(filter, input, scope);
    case "format":
      return yield { value: applyFormat(filter.name, input.value) };
    case "variable":
      return yield { value: findBinding(scope, filter.name)?.value ?? null };
    case "index":
      for (const { value: key } of evaluate(filter.key, valueOnly(input), scope))
        for (const parent of evaluate(filter.of, input, scope)) yield childOf(parent, key);
      return;
    case "slice":
      return yield* evaluateSlice(filter, input, scope);
    case "iterate":
      for (const parent of evaluate(filter.of, input, scope)) yield* itemsOf(parent);
      return;
    case "array":
      return yield { value: [...evaluate(filter.body, valueOnly(input), scope)].map(({ value }) => value) };
    case "object":
      return yield* constructObjects(filter.entries, input, scope);
    case "negate":
      for (const { value } of evaluate(filter.of, valueOnly(input), scope)) yield { value: negate(value) };
      return;
    default:
      return yield* evaluateBinary(filter, valueOnly(input), scope);
  }
}

function negate(value: Json): number {
  if (typeof value !== "number") throw jqError(`${describeValue(value)} cannot be negated`);
  return -value;
}

/** `and` and `or` short-circuit. The other operators evaluate their right side first. */
function* evaluateBinary(
  filter: Extract<Filter, { kind: "and" | "or" | "operation" }>,
  input: PathValue,
  scope: Scope,
): Outputs {
  const { left, right } = filter;
  if (filter.kind === "operation") {
    for (const { value: other } of evaluate(right, input, scope))
      for (const { value } of evaluate(left, input, scope)) yield { value: operate(filter.operator, value, other) };
    return;
  }
  const needsRight = (value: Json): boolean => isTrue(value) === (filter.kind === "and");
  for (const { value } of evaluate(left, input, scope)) {
    if (!needsRight(value)) yield { value: isTrue(value) };
    else for (const other of evaluate(right, input, scope)) yield { value: isTrue(other.value) };
  }
}

function* evaluateBinding(filter: Extract<Filter, { kind: "bind" }>, input: PathValue, scope: Scope): Outputs {
  for (const inner of scopesOf(filter, input, scope)) yield* evaluate(filter.body, input, inner);
}

function childOf({ value, path }: PathValue, key: Json): PathValue {
  const part = partAt(value, key);
  return path === undefined ? { value: part } : { value: part, path: [...path, key as PathKey] };
}

function* itemsOf(parent: PathValue): Outputs {
  const { value } = parent;
  if (isArray(value)) for (const index of value.keys()) yield childOf(parent, index);
  else if (isObject(value)) for (const name of Object.keys(value)) yield childOf(parent, name);
  else throw jqError(`Cannot iterate over ${value === null ? "null" : describeValue(value)}`);
}

function* recurse(input: PathValue): Outputs {
  yield input;
  if (isArray(input.value) || isObject(input.value)) for (const item of itemsOf(input)) yield* recurse(item);
}

function* interpolate({ parts, format }: Extract<Filter, { kind: "text" }>, input: PathValue, scope: Scope): Outputs {
  let results: readonly string[] = [""];
  for (const part of parts) {
    if (typeof part === "string") results = results.map((text) => text + part);
    else {
      const values = [...evaluate(part, valueOnly(input), scope)].map(({ value }) => applyFormat(format, value));
      results = values.flatMap((value) => results.map((text) => text + value));
    }
  }
  for (const value of results) yield { value };
}

function* evaluateSlice(
  { of: parent, from, to }: Extract<Filter, { kind: "slice" }>,
  input: PathValue,
  scope: Scope,
): Outputs {
  for (const { value: end } of evaluate(to, valueOnly(input), scope))
    for (const { value: start } of evaluate(from, valueOnly(input), scope))
      for (const output of evaluate(parent, input, scope)) yield childOf(output, sliceOf(start, end));
}

function sliceOf(start: Json, end: Json): Json {
  const isBound = (value: Json): boolean => value === null || typeof value === "number";
  if (isBound(start) && isBound(end)) return { start, end };
  throw jqError("Start and end indices of an array slice must be numbers");
}

function* evaluateTry({ body, handler }: Extract<Filter, { kind: "try" }>, input: PathValue, scope: Scope): Outputs {
  const outputs = evaluate(body, input, scope);
  for (;;) {
    let step: IteratorResult<PathValue, void>;
    try {
      step = outputs.next();
    } catch (caught) {
      const value = errorValueOf(caught);
      return handler === undefined ? undefined : yield* evaluate(handler, { value }, scope);
    }
    if (step.done === true) return;
    yield step.value;
  }
}

function* constructObjects(
  entries: Extract<Filter, { kind: "object" }>["entries"],
  input: PathValue,
  scope: Scope,
): Outputs {
  let results: readonly Readonly<Record<string, Json>>[] = [{}];
  for (const { key, value } of entries) {
    const names = [...evaluate(key, valueOnly(input), scope)].map((output) => requireKey(output.value));
    const values = [...evaluate(value, valueOnly(input), scope)];
    const parts = names.flatMap((name) => values.map((output) => ({ [name]: output.value })));
    results = results.flatMap((object) => parts.map((part) => ({ ...object, ...part })));
  }
  for (const value of results) yield { value };
}

function requireKey(value: Json): string {
  if (typeof value !== "string") throw jqError(`Object keys must be strings`);
  return value;
}

function* evaluateAlternative(
  { left, right }: { readonly left: Filter; readonly right: Filter },
  input: PathValue,
  scope: Scope,
): Outputs {
  let hasAny = false;
  for (const output of evaluate(left, input, scope)) {
    if (!isTrue(output.value)) continue;
    hasAny = true;
    yield output;
  }
  if (!hasAny) yield* evaluate(right, input, scope);
}

function* evaluateAssignment(
  { operator, left, right }: Extract<Filter, { kind: "assignment" }>,
  input: PathValue,
  scope: Scope,
): Outputs {
  const paths = (): readonly Path[] => pathsOf((output) => evaluate(left, output, scope), input.value);
  const change = (to: (old: Json) => Json | undefined): Json => {
    const deleted: Path[] = [];
    const changed = paths().reduce((current: Json, path) => {
      const next = to(path.reduce(partAt, current));
      if (next === undefined) deleted.push(path);
      return next === undefined ? current : withPart(current, path, next);
    }, input.value);
    return deleted.toReversed().reduce((current, path) => withoutPath(current, path), changed);
  };
  if (operator === "|=") {
    const value = change((old) => evaluate(right, { value: old }, scope).next().value?.value);
    return yield { value };
  }
  for (const { value: operand } of evaluate(right, input, scope)) {
    if (operator === "=") yield { value: change(() => operand) };
    else if (operator === "//=") yield { value: change((old) => (isTrue(old) ? old : operand)) };
    else yield { value: change((old) => operate(operator.slice(0, -1), old, operand)) };
  }
}

function* evaluateFold(
  filter: Extract<Filter, { kind: "reduce" | "foreach" }>,
  input: PathValue,
  scope: Scope,
): Outputs {
  for (const first of evaluate(filter.start, input, scope)) {
    const state = { latest: first };
    for (const inner of scopesOf(filter, input, scope)) yield* foldOnce(filter, state, inner);
    if (filter.kind === "reduce") yield state.latest;
  }
}

/** One iteration of `reduce` or `foreach`. Its last output is the next iteration's input. */
function* foldOnce(
  { kind, update, extract }: Extract<Filter, { kind: "reduce" | "foreach" }>,
  state: { latest: PathValue },
  scope: Scope,
): Outputs {
  const before = state.latest;
  state.latest = { value: null };
  for (const next of evaluate(update, before, scope)) {
    state.latest = next;
    if (kind === "foreach") yield* evaluate(extract, next, scope);
  }
}

/** Yields the scopes that bind the pattern to each output of the source. */
function* scopesOf(
  { source, pattern }: { readonly source: Filter; readonly pattern: Pattern },
  input: PathValue,
  scope: Scope,
): Generator<Scope, void, void> {
  for (const { value } of evaluate(source, valueOnly(input), scope)) yield* destructure(pattern, value, scope);
}

/** Yields the scopes that bind a pattern's variables to the parts of a value. */
function* destructure(pattern: Pattern, value: Json, scope: Scope): Generator<Scope, void, void> {
  if (pattern.kind === "variable") return yield { name: pattern.name, value, parent: scope, steps: scope.steps };
  const parts: readonly { readonly key: Filter; readonly value: Pattern }[] =
    pattern.kind === "object"
      ? pattern.entries
      : pattern.items.map((item, index) => ({ key: { kind: "literal", value: index }, value: item }));
  let scopes: readonly Scope[] = [scope];
  for (const part of parts)
    scopes = scopes.flatMap((outer) =>
      [...evaluate(part.key, { value }, outer)].flatMap((key) => [
        ...destructure(part.value, partAt(value, key.value), outer),
      ]),
    );
  yield* scopes;
}

export function findBinding(scope: Scope, name: string): Scope | undefined {
  for (let binding: Scope | undefined = scope; binding !== undefined; binding = binding.parent)
    if (binding.name === name) return binding;
  return undefined;
}

function* evaluateLabel(
  { name, body }: Extract<Filter, { kind: "label" | "break" }>,
  input: PathValue,
  scope: Scope,
): Outputs {
  const labelScope: Scope = { name: `label ${name}`, parent: scope, steps: scope.steps };
  try {
    yield* evaluate(body, input, labelScope);
  } catch (caught) {
    const cause = caught instanceof Error ? caught.cause : undefined;
    if (typeof cause !== "object" || cause === null || !("label" in cause) || cause.label !== labelScope) throw caught;
  }
}

/** Adds a function to a scope. Its body can call it recursively. */
export function defineFunction({ name, parameters, body }: Definition, parent: Scope): Scope {
  return {
    name: `${name}/${parameters.length}`,
    parent,
    steps: parent.steps,
    call: (args, self) => (input) =>
      withArguments({ parameters, args, index: 0 }, self, (scope) => evaluate(body, input, scope), input),
  };
}

interface CallArguments {
  readonly parameters: readonly string[];
  readonly args: readonly Closure[];
  readonly index: number;
}

function* withArguments(call: CallArguments, scope: Scope, body: (scope: Scope) => Outputs, input: PathValue): Outputs {
  const { parameters, args, index } = call;
  const parameter = parameters[index];
  const arg = args[index];
  if (parameter === undefined || arg === undefined) return yield* body(scope);
  const { steps } = scope;
  const rest = { parameters, args, index: index + 1 };
  if (!parameter.startsWith("$"))
    return yield* withArguments(rest, { name: `${parameter}/0`, call: () => arg, parent: scope, steps }, body, input);
  for (const { value } of arg(valueOnly(input))) {
    const named: Scope = { name: parameter, value, parent: scope, steps };
    const asFilter: Scope = {
      name: `${parameter.slice(1)}/0`,
      call: () => () => singleOutput(value),
      parent: named,
      steps,
    };
    yield* withArguments(rest, asFilter, body, input);
  }
}

export function* singleOutput(value: Json): Outputs {
  yield { value };
}

function* evaluateCall({ name, args }: Extract<Filter, { kind: "call" }>, input: PathValue, scope: Scope): Outputs {
  const closures = args.map(
    (arg): Closure =>
      (output) =>
        evaluate(arg, output, scope),
  );
  const signature = `${name}/${args.length}`;
  const binding = findBinding(scope, signature);
  if (binding?.call !== undefined) return yield* binding.call(closures, binding)(input);
  const definition = DEFINITIONS.get(signature);
  if (definition === undefined) {
    const builtIn = BUILT_INS[signature];
    if (builtIn === undefined) throw notSimulatedError(signature);
    return yield* builtIn(input, closures);
  }
  const prelude = defineFunction(definition, { name: "", parent: undefined, steps: scope.steps });
  yield* prelude.call?.(closures, prelude)(input) ?? [];
}

// After Go's text/template (exec.go, funcs.go) and cli-runtime pkg/printers/template.go.
import { base64ErrorOffset, decodeBase64Text } from "../../../foundations/formats/encoding/base64.ts";
import { goQuote } from "../../../api/go/quote.ts";
import { failureOf, messageOf, commandError } from "../../library/failure.ts";
import { at, isFields, sortedKeys } from "../../library/json.ts";
import { evaluateComparison, withGoType, type TypedGoValue } from "./go-compare.ts";
import { goFormat } from "./go-format.ts";
import {
  BUILT_IN,
  isTrue,
  templateFunction,
  type TemplateFunction,
  type TemplateFunctions,
  zeroMember,
} from "./go-template-functions.ts";
import { goTypeOf, goValue, isStruct, typeName } from "./go-value.ts";
import {
  type Command,
  type GoTemplate,
  parseGoTemplate,
  type Operand,
  type Pipe,
  type TemplateSpan,
  type TemplateNode,
} from "./go-template-parse.ts";

/** The execution settings, in which kubectl and Helm differ. */
export interface Dialect {
  readonly functions: TemplateFunctions;
  /** The definitions that `template` can name. */
  readonly parts: GoTemplate["parts"];
  /** Go's option `missingkey`. */
  readonly missingKey: "invalid" | "error" | "zero";
  /** The steps and nesting depth used so far, including by templates that functions run. */
  readonly used: { steps: number; depth: number };
  readonly beyondLimit: (what: string) => Error;
}

/** The simulation's limits, so that no template can freeze the page. */
export const TEMPLATE_SIZE_MAX = 1_000_000;
const STEPS_MAX = 5_000_000;
const DEPTH_MAX = 100;

const KUBECTL_FUNCTIONS: TemplateFunctions = {
  base64decode: templateFunction("s", (text: string) => {
    const offset = base64ErrorOffset(text);
    if (offset !== undefined) throw commandError(`base64 decode failed: illegal base64 data at input byte ${offset}`);
    return decodeBase64Text(text);
  }),
  exists: templateFunction("aa*", (value: unknown, ...keys: (string | number)[]) => at(value, ...keys) !== undefined),
};

export function isBuiltIn(name: string): boolean {
  return /^(?:and|or|printf|eq|ne|[lg][te])$/.test(name) || Object.hasOwn(BUILT_IN, name);
}

/** A template of kubectl's `-o go-template`. */
export function goTemplateOf(template: string): GoTemplate {
  const isFunction = (name: string): boolean => isBuiltIn(name) || Object.hasOwn(KUBECTL_FUNCTIONS, name);
  return parseGoTemplate(template, { file: "output", isFunction });
}

/** Runs a template as kubectl does. `out` holds what is written, also when an error ends it. */
export function executeTemplate(
  { body, parts }: GoTemplate,
  data: unknown,
  isStrict = false,
  out: string[] = [],
): string {
  const beyondLimit = (what: string): Error => commandError(`not simulated: ${what}`);
  const missingKey = isStrict ? "error" : "invalid";
  return runTemplate(
    body,
    data,
    { functions: KUBECTL_FUNCTIONS, parts, missingKey, used: { steps: 0, depth: 0 }, beyondLimit },
    out,
  );
}

export function runTemplate(body: readonly TemplateNode[], dot: unknown, dialect: Dialect, out: string[] = []): string {
  if (++dialect.used.depth > DEPTH_MAX) throw dialect.beyondLimit(`templates nested more than ${DEPTH_MAX} deep`);
  execute(body, { dot, dialect, out, loop: { exit: "" }, variables: [{ name: "$", value: dot }] });
  dialect.used.depth--;
  return out.join("");
}

/** Variables, innermost scope last. Among values, null is Go's nil, and undefined a missing value. */
interface Frame {
  readonly dot: unknown;
  readonly dialect: Dialect;
  readonly out: string[];
  /** The pending `break` or `continue` of the innermost range. */
  readonly loop: { exit: "" | "break" | "continue" };
  readonly variables: readonly { readonly name: string; value: unknown }[];
}

/** Counts a step against the limit. A long string or list counts as several. */
function countStep({ dialect }: Frame, result?: unknown): void {
  dialect.used.steps += 1 + (typeof result === "string" || Array.isArray(result) ? result.length / 16 : 0);
  if (dialect.used.steps > STEPS_MAX) throw dialect.beyondLimit("templates that take more than five million steps");
}

function execute(nodes: readonly TemplateNode[], frame: Frame): void {
  let current = frame;
  for (const node of nodes) {
    countStep(frame, node.kind === "text" ? node.text : undefined);
    if (node.kind === "text") frame.out.push(node.text);
    else if (node.kind === "template") executeInclude(node, current);
    else if (node.kind === "leave") current.loop.exit = node.by;
    else if (node.kind !== "action") executeControl(node, current);
    else {
      const value = evaluatePipe(node.pipe, current);
      if (node.pipe.variables.length === 0) frame.out.push(formatOutput(value));
      else current = bind(current, node.pipe, [value]);
    }
    if (current.loop.exit !== "") break;
  }
}

/** Runs a `{{template}}` action. */
function executeInclude(
  { name, pipe, place }: Extract<TemplateNode, { readonly kind: "template" }>,
  frame: Frame,
): void {
  const body = frame.dialect.parts.get(name);
  if (body === undefined) throw executionError(place, `template ${goQuote(name)} not defined`);
  frame.out.push(runTemplate(body, pipe === undefined ? undefined : evaluatePipe(pipe, frame), frame.dialect));
}

function formatOutput(value: unknown): string {
  return value === undefined || value === null ? "<no value>" : goValue(value);
}

function bind(frame: Frame, pipe: Pipe, values: readonly unknown[]): Frame {
  if (pipe.assigns) {
    for (const [index, name] of pipe.variables.entries()) {
      const variable = frame.variables.findLast((candidate) => candidate.name === name);
      if (variable !== undefined) variable.value = values[index];
    }
    return frame;
  }
  return {
    ...frame,
    variables: [...frame.variables, ...pipe.variables.map((name, index) => ({ name, value: values[index] }))],
  };
}

type Control = Extract<TemplateNode, { readonly body: unknown }>;

function executeControl(node: Control, frame: Frame): void {
  const value = evaluatePipe(node.pipe, frame);
  if (node.kind === "range") return executeRange(node, value, frame);
  const inner = node.pipe.variables.length > 0 ? bind(frame, node.pipe, [value]) : frame;
  if (!isTrue(value)) return execute(node.otherwise, inner);
  return execute(node.body, node.kind === "with" ? { ...inner, dot: value } : inner);
}

function executeRange(node: Control, value: unknown, frame: Frame): void {
  if (typeof value === "number" && value > TEMPLATE_SIZE_MAX) throw frame.dialect.beyondLimit(`a range over ${value}`);
  const entries = entriesOf(value);
  if (entries === undefined)
    throw executionError(
      node.pipe.commands.at(-1)?.place ?? UNKNOWN_SPAN,
      `range can't iterate over ${goValue(value)}`,
    );
  if (entries.length === 0) return execute(node.otherwise, frame);
  const { variables } = node.pipe;
  for (const [key, item] of entries) {
    const bound =
      variables.length === 0 ? frame : bind(frame, node.pipe, variables.length === 1 ? [item] : [key, item]);
    const loop: Frame["loop"] = { exit: "" };
    countStep(frame);
    execute(node.body, { ...bound, loop, dot: item });
    if (loop.exit === "break") break;
  }
}

const UNKNOWN_SPAN: TemplateSpan = { name: "output", location: "output:1:0", source: "" };

/** Returns the key-value pairs for `range`, or undefined if the value is not iterable. */
function entriesOf(value: unknown): readonly (readonly [unknown, unknown])[] | undefined {
  if (Array.isArray(value)) return value.map((item, index) => [index, item] as const);
  if (isFields(value)) return sortedKeys(value).map((key) => [key, value[key]] as const);
  if (typeof value === "number" && Number.isInteger(value))
    return Array.from({ length: value }, (_, index) => [index, index] as const);
  if (value === null || value === undefined) return [];
  return undefined;
}

/** A pipeline turns nil into a missing value, which is why `(.a).b` does not fail where `.a.b` does. */
function evaluatePipe(pipe: Pipe, frame: Frame): unknown {
  let value: unknown;
  for (const [index, command] of pipe.commands.entries()) {
    value = evaluateCommand(command, frame, index === 0 ? [] : [value]) ?? undefined;
    countStep(frame, value);
  }
  return value;
}

/** A function with its arguments. */
interface Call {
  readonly name: string;
  readonly head: Operand;
  readonly operands: readonly Operand[];
  readonly piped: readonly unknown[];
  readonly place: TemplateSpan;
}

function evaluateCommand(
  { operands: [head, ...operands], place }: Command,
  frame: Frame,
  piped: readonly unknown[],
): unknown {
  if (head === undefined) return undefined;
  const name = head.kind === "function" ? head.name : head.place.source.split(".").at(-1);
  const call = { name, head, operands, piped, place };
  if (head.kind === "function") return callFunction(call, frame);
  const value = uncalledValue(head, frame);
  if (typeof value === "function") return callTyped(value as TemplateFunction, { ...call, place: head.place }, frame);
  if (operands.length + piped.length === 0) return value;
  if ("names" in head && head.names.length > 0)
    throw executionError(head.place, `${name} is not a method but has arguments`);
  throw executionError(head.place, `can't give argument to non-function ${head.place.source}`);
}

function callFunction(call: Call, frame: Frame): unknown {
  const { name, operands, piped } = call;
  const callee = frame.dialect.functions[name] ?? BUILT_IN[name];
  if (callee !== undefined) return callTyped(callee, call, frame);
  if (name === "and" || name === "or") {
    let value: unknown;
    for (const operand of operands) {
      value = operandValue(operand, frame);
      if (isTrue(value) === (name === "or")) return value;
    }
    return piped.length > 0 ? piped[0] : value;
  }
  const args = argumentsOf(call, frame);
  return withCallError(call, () =>
    name === "printf" ? goFormat(String(args[0]?.value), args.slice(1)) : evaluateComparison(name, args),
  );
}

function argumentsOf({ operands, piped }: Call, frame: Frame): readonly TypedGoValue[] {
  const typedOperand = (operand: Operand): TypedGoValue =>
    operand.kind === "literal" && operand.type !== undefined
      ? { value: operand.value, type: operand.type }
      : withGoType(operandValue(operand, frame));
  return [...operands.map(typedOperand), ...piped.map(withGoType)];
}

function callTyped(callee: TemplateFunction, call: Call, frame: Frame): unknown {
  const letters = callee.parameters.replace("*", "");
  const isVariadic = callee.parameters.endsWith("*");
  const count = call.operands.length + call.piped.length;
  const minCount = letters.length - (isVariadic ? 1 : 0);
  if (count < minCount || (count > minCount && !isVariadic))
    throw executionError(
      call.head.place,
      `wrong number of args for ${call.name}: want ${isVariadic ? "at least " : ""}${minCount} got ${count}`,
    );
  const args = argumentsOf(call, frame).map((argument, index) => {
    const type = PARAMETER_TYPES[letters[index] ?? letters.at(-1) ?? ""];
    if (type === undefined || argument.type === type || (argument.type === "int64" && type === "int"))
      return argument.value;
    if (type === "int" && typeof argument.value === "bigint" && call.operands[index]?.kind === "literal")
      return Number(argument.value);
    if (argument.value === undefined && type.startsWith("map")) return {};
    const operand = call.operands[index];
    // Go blames a piped value on the operand that it evaluated last.
    const { place } = operand ?? call.operands.at(-1) ?? call.head;
    throw executionError(place, typeMismatchMessage(type, argument, operand));
  });
  return withCallError(call, () => callee(...(args as never[])));
}

const PARAMETER_TYPES: Readonly<Record<string, string>> = {
  s: "string",
  i: "int",
  b: "bool",
  m: "map[string]interface {}",
};

function typeMismatchMessage(type: string, { value, type: found }: TypedGoValue, operand: Operand | undefined): string {
  if (operand?.kind === "literal")
    return `expected ${type === "int" ? "integer" : type}; found ${operand.place.source}`;
  if (value === undefined) return `invalid value; expected ${type}`;
  return `wrong type for value; expected ${type}; got ${found || "interface {}"}`;
}

function withCallError({ name, place }: Call, run: () => unknown): unknown {
  try {
    return run();
  } catch (caught) {
    throw executionError(place, `error calling ${name}: ${messageOf(failureOf(caught))}`);
  }
}

/** Source: text/template exec.go state.errorf. */
function executionError({ name, location, source }: TemplateSpan, message: string): Error {
  return commandError(`template: ${location}: executing ${goQuote(name)} at <${source}>: ${message}`);
}

function operandValue(operand: Operand, frame: Frame): unknown {
  return evaluateCommand({ operands: [operand], place: operand.place }, frame, []);
}

/** Evaluates an operand. If it ends in a method, returns the method without calling it. */
function uncalledValue(operand: Exclude<Operand, { readonly kind: "function" }>, frame: Frame): unknown {
  switch (operand.kind) {
    case "literal":
      return operand.value;
    case "dot":
      return frame.dot;
    case "field":
      return evaluateFields(frame.dot, operand, frame);
    case "variable":
      return evaluateFields(
        frame.variables.findLast((candidate) => candidate.name === operand.name)?.value,
        operand,
        frame,
      );
    case "pipe":
      return evaluateFields(evaluatePipe(operand.pipe, frame), operand, frame);
  }
}

function evaluateFields(
  value: unknown,
  { kind, names, place }: Extract<Operand, { readonly names: unknown }>,
  { dialect }: Frame,
): unknown {
  const isZero = dialect.missingKey === "zero";
  return names.reduce((receiver: unknown, name, index) => {
    const current: unknown = typeof receiver === "function" ? receiver() : receiver;
    if (current === null && isZero) throw executionError(place, `nil pointer evaluating interface {}.${name}`);
    if (current === null || current === undefined) return undefined;
    const member = memberOf(current, name);
    if (member !== undefined) return member;
    const concrete = index === 0 && (isZero || kind === "variable") ? typeName(current) : "interface {}";
    const type = isFields(current) ? structName(current) : concrete;
    if (type !== undefined)
      throw executionError(place, `can't evaluate field ${name} in type ${index === 0 ? type : "interface {}"}`);
    if (dialect.missingKey === "error") throw executionError(place, `map has no entry for key ${goQuote(name)}`);
    return isZero ? (zeroMember(current) ?? null) : undefined;
  }, value);
}

function structName(value: unknown): string | undefined {
  return isStruct(value) ? goTypeOf(value) : undefined;
}

/** A key of a map, or a method of anything. */
function memberOf(value: unknown, name: string): unknown {
  const member: unknown =
    typeof value === "object" && value !== null && Object.hasOwn(value, name) ? Reflect.get(value, name) : undefined;
  return typeof member === "function" || isFields(value) ? member : undefined;
}

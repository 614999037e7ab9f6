// After POSIX.1-2024 awk. Pipes, system(), getline from a file and a few variables are reported as not simulated. The page fetches this part on demand.
import { parseLine } from "../../formats/grammar.ts";
import { inputsOf, textOfAll } from "../text/input.ts";
import {
  fail,
  failWith,
  notSimulated,
  type ToolResult,
  type FileReadSteps,
  type TextCall,
  type TextTool,
} from "../tool.ts";
import {
  isStop,
  type AwkMachine,
  numberOf,
  abort,
  setField,
  textVariable,
  type AwkStop,
  variableOf,
} from "./machine.ts";
import { parseProgram, type Program, type Statement } from "./statements.ts";
import { busyBoxEscape, expandAwkEscapes } from "./escapes.ts";
import { tokenize } from "./tokens.ts";

export const awk: { readonly run: TextTool } = { run };

/** An operand: an assignment, or a file with its text if it could be read. */
interface Source {
  readonly word: string;
  readonly text?: string;
}

const ASSIGNMENT = /^([A-Za-z_]\w*)=([^]*)$/;

function* run(call: TextCall): FileReadSteps<ToolResult> {
  const { refusal, has, value, values, operands } = parseLine("F= v= f=", call.words.slice(1), {
    syntax: "getopt",
    stopsAtOperand: true,
  });
  if (refusal !== undefined) return notSimulated(call, refusal.word);
  const files = has("f") ? yield* inputsOf(call, values("f")) : undefined;
  const [text, ...args] = files === undefined ? operands : [textOfAll(files), ...operands];
  if (text === undefined) return notSimulated(call, "its help");
  if (files !== undefined && files.stderr !== "") return fail(files.stderr.trimEnd(), 2);
  const program = catchStop(() => parseProgram(text));
  if (isStop(program)) return failWith(`awk: ${program.message}`, 2);
  const escape = call.dialect === "busybox" ? tokenize(text).tokens.map(busyBoxEscape).find(Boolean) : undefined;
  if (escape !== undefined) return notSimulated(call, `${escape} here in the awk of BusyBox`, { code: 2 });
  const isReading = program.main.length + program.END.length > 0 || text.includes("getline");
  const machine = createMachine(program, isReading ? yield* sourcesOf(args) : []);
  for (const word of [`FS=${value("F") ?? " "}`, ...values("v")]) assign(machine, word);
  return yield* withOutputs(machine, execute(machine, program));
}

function* sourcesOf(args: readonly string[]): FileReadSteps<readonly Source[]> {
  const sources: Source[] = [];
  for (const word of args.every((arg) => ASSIGNMENT.test(arg)) ? [...args, "-"] : args) {
    const lookup = ASSIGNMENT.test(word) ? undefined : yield word;
    sources.push(lookup?.kind === "file" ? { word, text: lookup.text } : { word });
  }
  return sources;
}

function catchStop<Result>(action: () => Result): Result | AwkStop {
  try {
    return action();
  } catch (stop) {
    if (isStop(stop)) return stop;
    throw stop;
  }
}

function assign(machine: AwkMachine, word: string): boolean {
  const [, name, value = ""] = ASSIGNMENT.exec(word) ?? [];
  if (name !== undefined) variableOf(machine, name).value = { input: expandAwkEscapes(value) };
  return name !== undefined;
}

function createMachine({ functions }: Program, sources: readonly Source[]): AwkMachine {
  const pending = sources.toReversed();
  let records: string[] = [];
  const open = ({ word, text }: Source): void => {
    if (assign(machine, word)) return;
    records = recordsOf(
      text ?? abort(`cannot open ${word} (No such file or directory)`),
      textVariable(machine, "RS"),
    ).toReversed();
    variableOf(machine, "FILENAME").value = word;
    variableOf(machine, "FNR").value = 0;
  };
  const nextRecord = (): string | undefined => {
    while (records.length === 0 && pending.length > 0) open(pending.pop() ?? { word: "" });
    for (const counter of records.length === 0 ? [] : [variableOf(machine, "NR"), variableOf(machine, "FNR")])
      counter.value = numberOf(counter.value) + 1;
    return records.pop();
  };
  const globals = new Map(
    Object.entries({ OFS: " ", ORS: "\n", RS: "\n", SUBSEP: "\u001C", NR: 0, FNR: 0 }).map(([name, value]) => [
      name,
      { value },
    ]),
  );
  const machine: AwkMachine = {
    globals,
    locals: new Map(),
    fields: [""],
    outputs: new Map(),
    functions,
    nextRecord,
    steps: 0,
    depth: 0,
  };
  return machine;
}

/** An empty separator means paragraphs. */
function recordsOf(text: string, separator: string): readonly string[] {
  if (/[\\[*+?|^$.(]./.test(separator) || /.[*+?|]/.test(separator)) abort("not simulated: a regular expression in RS");
  const records = separator === "" ? text.replaceAll(/^\n+|\n+$/g, "").split(/\n{2,}/) : text.split(separator);
  return records.at(-1) === "" ? records.slice(0, -1) : records;
}

/** `exit` skips to the END rules. */
function execute(machine: AwkMachine, { BEGIN, main, END }: Program): ToolResult {
  const runAll = (rules: readonly Statement[]): void => {
    const stop = catchStop(() => rules.forEach((rule) => void rule(machine)));
    if (isStop(stop) && stop.reason.kind !== "next") throw stop;
  };
  const first = catchStop(() => {
    runAll(BEGIN);
    while (main.length + END.length > 0) {
      const record = machine.nextRecord();
      if (record === undefined) break;
      setField(machine, 0, record);
      runAll(main);
    }
  });
  const stops = [
    first,
    isStop(first) && first.reason.kind === "problem" ? undefined : catchStop(() => runAll(END)),
  ].filter(isStop);
  const last = stops.findLast(({ reason }) => reason.code !== undefined);
  return last?.reason.kind === "problem"
    ? failWith(`awk: ${last.message}`, 2)
    : { code: last?.reason.code ?? 0, stdout: "", stderr: "" };
}

function* withOutputs({ outputs }: AwkMachine, result: ToolResult): FileReadSteps<ToolResult> {
  const writes = [];
  for (const [path, { text, isAppended }] of outputs) {
    const previous = isAppended && !/^\/dev\/|^$/.test(path) ? yield path : undefined;
    if (path !== "") writes.push({ path, text: (previous?.kind === "file" ? previous.text : "") + text, isAppended });
  }
  return { ...result, stdout: outputs.get("")?.text ?? "", writes };
}

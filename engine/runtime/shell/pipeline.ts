// Pipelines. A stage that has to wait keeps running, and its output goes on to the later stages.
import type { Syntax, Word } from "../../posix/shell/syntax.ts";
import { emit } from "../processes/output.ts";
import type { Piped } from "../processes/shell-state.ts";
import type { Context, ShellTask, Task } from "../processes/task.ts";
import { captureNode, captureTask, copyOf } from "./expand.ts";

export function runPipeline(shell: ShellTask, commands: readonly Syntax[], context: Context): Task {
  const [first, ...rest] = commands;
  if (first === undefined) return shell;
  const child = startStages(shell, first, rest, context);
  return child.kind === "exited" ? { ...shell, status: child.code } : { ...shell, child };
}

function startStages(shell: ShellTask, first: Syntax, rest: readonly Syntax[], context: Context): Task {
  const [next, ...later] = rest;
  if (next === undefined) return context.tools.advance(copyOf(shell, first), context);
  const { stdout, unfinished } = captureNode(shell, first, context);
  if (unfinished === undefined || hasEnough(next, stdout))
    return startStages({ ...shell, input: stdout }, next, later, context);
  const isStreamed = rest.every(isLineFilter);
  if (!isStreamed && !["wc", "sort", "head"].includes(wordsOf(next)[0] ?? ""))
    emit(
      context,
      "stderr",
      "sh: not simulated: streaming in this pipeline; its later commands start when the waiting one ends\n",
    );
  return passedOn(
    { ...copyOf(shell, first), frames: [], child: unfinished },
    { rest, text: stdout, isStreamed },
    context,
  );
}

/** Advances the running stage. When it has ended, the shell runs the later stages. */
export function advancePiped(shell: ShellTask, stage: Task, piped: Piped, context: Context): Task {
  const { stdout, unfinished } = captureTask(stage, context);
  const [next, ...later] = piped.rest;
  const text = piped.text + stdout;
  if (next !== undefined && (unfinished === undefined || hasEnough(next, text)))
    return startStages({ ...shell, input: text }, next, later, context);
  return passedOn({ ...shell, child: unfinished }, { ...piped, text }, context);
}

/** How much unread output a pipe keeps: a limit of the simulation. */
const BUFFER_MAX = 1_048_576;

/** Runs line filters on the complete lines that have arrived. */
function passedOn(shell: ShellTask, piped: Piped, context: Context): ShellTask {
  const [next, ...later] = piped.rest;
  const end = piped.isStreamed ? piped.text.lastIndexOf("\n") + 1 : 0;
  if (next === undefined || end === 0) return { ...shell, piped: { ...piped, text: piped.text.slice(0, BUFFER_MAX) } };
  startStages({ ...shell, input: piped.text.slice(0, end) }, next, later, context);
  return { ...shell, piped: { ...piped, rest: piped.rest.map(continued), text: piped.text.slice(end) } };
}

function wordsOf(node: Syntax): readonly string[] {
  return node.kind === "simple"
    ? node.words.map((word) => word.map((part) => (part.kind === "text" ? part.text : "$")).join(""))
    : [];
}

/** `head` ends the pipeline once it has its lines. */
function hasEnough(node: Syntax, text: string): boolean {
  const [whole, count = "10"] = /^head(?: -(?:n ?)?(\d+))?$/.exec(wordsOf(node).join(" ")) ?? [];
  return whole !== undefined && text.split("\n").length > Number(count);
}

/** Commands, with the options allowed, whose output for a line does not depend on other lines. */
const LINE_FILTERS: Readonly<Record<string, RegExp>> = {
  tee: /^-a$/,
  cat: /^-$/,
  grep: /^-[viEFwoe]+$/,
  tr: /^-d$/,
  cut: /^-[dfc]/,
  sed: /^-[Er]$/,
};

function isLineFilter(node: Syntax): boolean {
  const [name = "", ...args] = wordsOf(node);
  const allowed = Object.hasOwn(LINE_FILTERS, name) ? LINE_FILTERS[name] : undefined;
  if (name === "sed" && !args.every((word) => /^(?:-|s\W)/.test(word))) return false;
  return allowed !== undefined && args.every((word) => !word.startsWith("-") || allowed.test(word));
}

const APPEND: Word = [{ kind: "text", text: "-a", isQuoted: false }];

/** A filter that runs again for later lines must append to its files. */
function continued(node: Syntax): Syntax {
  if (node.kind !== "simple") return node;
  const words = wordsOf(node);
  return {
    ...node,
    words: words[0] === "tee" && !words.includes("-a") ? [...node.words, APPEND] : node.words,
    redirects: node.redirects.map((one) => (one.operator === ">" ? { ...one, operator: ">>" } : one)),
  };
}

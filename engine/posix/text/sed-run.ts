// Runs the commands of a sed script. Source: the manual of GNU sed 4.9, "Execution Cycle".
import { type Match, textOf } from "../../formats/regexp/posix.ts";
import { type Address, type Command, isLineZero, type Pattern, type Substitution } from "./sed-script.ts";

/** Limits of the simulation, so that no script can hang the page. A branch costs the length of the pattern space. */
const BRANCH_COST_MAX = 2 ** 22;
const CHARACTERS_MAX = 2 ** 24;

interface Result {
  output: string;
  hasQuit?: true;
  problem?: string;
}

interface Run extends Result {
  /** With their line ends, which the last line of a file may lack. */
  readonly lines: readonly string[];
  readonly isQuiet: boolean;
  /** The line at which each open range has begun. */
  readonly ranges: Map<Command, number>;
  readonly begun: Set<Command>;
  readonly appended: string[];
  number: number;
  space: string;
  hold: string;
  branchCost: number;
  lastPattern?: Pattern;
  hasReplaced?: boolean;
  lacksLineEnd?: boolean;
}

export function runSed(commands: readonly Command[], lines: readonly string[], isQuiet: boolean): Readonly<Result> {
  const openAtStart = commands.filter(({ from }) => isLineZero(from));
  const ranges = new Map(openAtStart.map((command) => [command, 0]));
  const run: Run = {
    lines,
    isQuiet,
    ranges,
    begun: new Set(),
    appended: [],
    output: "",
    number: 0,
    space: "",
    hold: "",
    branchCost: 0,
  };
  while (run.number < lines.length && run.hasQuit !== true && run.problem === undefined) {
    run.space = nextLine(run);
    run.hasReplaced = false;
    if (cycle(run, commands) === "print" && !isQuiet) printSpace(run);
  }
  printAppended(run);
  return run;
}

function nextLine(run: Run): string {
  printAppended(run);
  return (run.lines[run.number++] ?? "").replace(/\n$/, "");
}

function print(run: Run, text: string, end = "\n"): void {
  run.output += (run.lacksLineEnd === true ? "\n" : "") + text + end;
  run.lacksLineEnd = end === "";
}

function printSpace(run: Run): void {
  print(run, run.space, run.lines[run.number - 1]?.endsWith("\n") === true ? "\n" : "");
}

function printAppended(run: Run): void {
  for (const text of run.appended.splice(0)) print(run, text);
}

/** What happens to the pattern space when a cycle ends. */
type Ending = "print" | "delete";

function cycle(run: Run, commands: readonly Command[]): Ending {
  for (let at = 0; ; at++) {
    const command = commands[at];
    if (command === undefined || isStopped(run)) return "print";
    const { letter, target = at } = command;
    if (isSelected(run, command) === command.isNegated) {
      if (letter === "{") at = target;
    } else if (letter === "b" || (letter === "t" && run.hasReplaced === true)) {
      if (letter === "t") run.hasReplaced = false;
      if (target < at) run.branchCost += run.space.length + commands.length;
      at = target;
    } else {
      const ending = execute(run, command);
      if (ending !== undefined) return ending;
    }
  }
}

function isStopped(run: Run): boolean {
  if (run.branchCost > BRANCH_COST_MAX || run.space.length + run.hold.length + run.output.length > CHARACTERS_MAX)
    run.problem ??= "not simulated: a script that runs so long or produces so much text";
  return run.problem !== undefined;
}

/** The commands that never end a cycle. */
const ACTIONS: Readonly<Record<string, (run: Run, command: Command) => unknown>> = {
  "=": (run) => print(run, String(run.number)),
  a: (run, { text = "" }) => run.appended.push(text),
  i: (run, { text = "" }) => print(run, text),
  g: (run) => (run.space = run.hold),
  G: (run) => (run.space += `\n${run.hold}`),
  h: (run) => (run.hold = run.space),
  H: (run) => (run.hold += `\n${run.space}`),
  x: (run) => Object.assign(run, { space: run.hold, hold: run.space }),
  p: printSpace,
  P: (run) => print(run, run.space.replace(/\n[^]*/, "")),
  s: (run, { substitution }) => substitution && substitute(run, substitution),
  y: (run, { translation }) => (run.space = [...run.space].map((one) => translation?.get(one) ?? one).join("")),
};

function execute(run: Run, command: Command): Ending | undefined {
  const { letter, text = "" } = command;
  ACTIONS[letter]?.(run, command);
  if (letter === "c" && !run.ranges.has(command)) print(run, text);
  if (letter === "c" || letter === "d") return "delete";
  if (letter === "q") {
    run.hasQuit = true;
    return "print";
  }
  if (letter !== "n" && letter !== "N") return undefined;
  if (run.number === run.lines.length) return "print";
  if (letter === "n" && !run.isQuiet) printSpace(run);
  run.space = (letter === "N" ? `${run.space}\n` : "") + nextLine(run);
  return undefined;
}

function isSelected(run: Run, command: Command): boolean {
  const { from, to } = command;
  if (from === undefined) return true;
  if (to === undefined) return isAt(run, from);
  const start = run.ranges.get(command) ?? (isAt(run, from) || hasMissedStart(run, command) ? run.number : undefined);
  if (start === undefined) return false;
  run.begun.add(command);
  const end = lastLineOf(run, to, start);
  if (run.number < end) run.ranges.set(command, start);
  else run.ranges.delete(command);
  return to.kind !== "line" || run.number <= Math.max(start, end);
}

/** A range begins late if its first line never reached it, as in `1d; 1,3p`. */
function hasMissedStart({ begun, number }: Run, command: Command): boolean {
  const { from, to } = command;
  if (from?.kind !== "line" || from.step > 0 || begun.has(command)) return false;
  return number > from.number && (to?.kind !== "line" || number <= to.number);
}

/** Where a range ends, as far as that is known at the current line. */
function lastLineOf(run: Run, to: Address, start: number): number {
  if (to.kind === "last") return run.lines.length;
  if (to.kind === "regex") return run.number > start && isAt(run, to) ? run.number : Number.POSITIVE_INFINITY;
  return to.kind === "line" ? to.number : start + to.number;
}

function isAt(run: Run, address: Address): boolean {
  if (address.kind === "regex") return find(run, address.pattern, 0) !== undefined;
  if (address.kind !== "line") return run.number === run.lines.length;
  const distance = run.number - address.number;
  return distance === 0 || (distance > 0 && distance % address.step === 0);
}

function find(run: Run, pattern: Pattern, from: number): Match | undefined {
  run.lastPattern = pattern ?? run.lastPattern;
  if (run.lastPattern === undefined) run.problem ??= "-e expression #1, char 0: no previous regular expression";
  return run.lastPattern?.find(run.space, from);
}

function substitute(run: Run, { pattern, replacement, flags }: Substitution): void {
  const first = Number(/\d+/.exec(flags)?.[0] ?? 1);
  let result = "";
  let copied = 0;
  let count = 0;
  for (let from = 0; (count < first || flags.includes("g")) && result.length <= CHARACTERS_MAX;) {
    const match = find(run, pattern, from);
    if (match?.[0] === undefined) break;
    const [begin, end] = match[0];
    from = Math.max(end, begin + 1);
    // An empty match right after another match does not count.
    if (end === copied && count > 0) continue;
    count += 1;
    result +=
      count < first
        ? run.space.slice(copied, end)
        : run.space.slice(copied, begin) + fill(replacement, run.space, match);
    copied = end;
  }
  if (count < first) return;
  run.space = result + run.space.slice(copied);
  run.hasReplaced = true;
  if (!isStopped(run) && flags.includes("p")) printSpace(run);
}

function fill(replacement: Substitution["replacement"], line: string, match: Match): string {
  let result = "";
  let lastingCase = "";
  let nextCase = "";
  for (const part of replacement) {
    if (typeof part !== "object") {
      const text = inCase(lastingCase, typeof part === "number" ? textOf(line, match, part) : part);
      result += inCase(nextCase, text.charAt(0)) + text.slice(1);
      if (text !== "") nextCase = "";
    } else if ("ul".includes(part.letterCase)) nextCase = part.letterCase.toUpperCase();
    else lastingCase = part.letterCase;
  }
  return result;
}

function inCase(letter: string, text: string): string {
  if (letter === "U") return text.toUpperCase();
  return letter === "L" ? text.toLowerCase() : text;
}

// Finds processes by name, for pgrep and pkill of procps-ng 4, and for pidof and killall.
import { type Line, parseLine } from "../../../foundations/formats/grammar.ts";
import { regexOf } from "../../../foundations/formats/regexp/posix.ts";
import { signalOption } from "../../../foundations/posix/signals.ts";
import {
  fail,
  failWith,
  joinLines,
  notSimulated,
  type ToolResult,
  stdoutResult,
} from "../../../foundations/posix/tool.ts";
import type { PsProcess } from "./ps-columns.ts";

const SELECTORS = "f|full x|exact i|ignore-case n|newest o|oldest P|parent= u|euid= U|uid= c|count";
const OPTIONS: Readonly<Record<string, string>> = {
  pidof: "s",
  pgrep: `${SELECTORS} v|inverse l|list-name a|list-full d|delimiter=`,
};

export function pgrep([path = "", ...words]: readonly string[], processes: readonly PsProcess[]): ToolResult {
  const program = path.replace(/^.*\//, "");
  const line = parseLine(OPTIONS[program] ?? "", words, { syntax: "getopt" });
  if (line.refusal !== undefined) return notSimulated(program, line.refusal.word);
  if (["pidof", "killall"].includes(program)) return findByName(line, processes);
  const { has, value } = line;
  const found = findByPattern(program, line, processes);
  if ("code" in found) return found;
  if (has("c")) return stdoutResult(`${found.length}\n`, Number(found.length === 0));
  const describe = ({ pid, name, command }: PsProcess): string => {
    if (has("a")) return `${pid} ${command}`;
    return has("l") ? `${pid} ${name}` : `${pid}`;
  };
  return printMatches(found.map(describe), value("d") ?? "\n");
}

export function pkill(
  words: readonly string[],
  processes: readonly PsProcess[],
  send: (found: readonly PsProcess[], signal: string) => ToolResult,
): ToolResult {
  const option = words.find((word) => signalOption(word) !== undefined);
  const args = words.slice(1).filter((word) => word !== option);
  const line = parseLine(`${SELECTORS} e|echo signal=`, args, { syntax: "getopt" });
  if (line.refusal !== undefined) return notSimulated("pkill", line.refusal.word);
  const found = findByPattern("pkill", line, processes);
  if ("code" in found) return found;
  const signal = line.value("signal") ?? signalOption(option) ?? "TERM";
  const stdout = joinLines([
    ...(line.has("e") ? found.map(({ name, pid }) => `${name} killed (pid ${pid})`) : []),
    ...(line.has("c") ? [String(found.length)] : []),
  ]);
  return found.length === 0 ? stdoutResult(stdout, 1) : { ...send(found, signal), stdout };
}

/** The kernel truncates a process's name to this length. */
const NAME_LENGTH_MAX = 15;

function findByName({ has, operands }: Line, processes: readonly PsProcess[]): ToolResult {
  const pids = processes
    .filter(({ name }) => operands.some((operand) => operand.slice(0, NAME_LENGTH_MAX) === name))
    .map(({ pid }) => String(pid));
  return printMatches(pids.toReversed().slice(0, has("s") ? 1 : undefined), " ");
}

function findByPattern(
  program: string,
  { has, value, operands }: Line,
  processes: readonly PsProcess[],
): readonly PsProcess[] | ToolResult {
  const [pattern, second] = operands;
  if (second !== undefined || (pattern ?? value("P") ?? value("u") ?? value("U")) === undefined)
    return fail(
      `${program}: ${second === undefined ? "no matching criteria specified" : "only one pattern can be provided"}\nTry \`${program} --help' for more information.`,
      2,
    );
  const regex = regexOf(has("x") ? `^(${pattern ?? ".*"})$` : (pattern ?? "^"), {
    isExtended: true,
    isCaseIgnored: has("i"),
  });
  if ("problem" in regex) return failWith(`${program}: ${regex.problem}`, 2);
  const allows = (option: string, ...own: readonly unknown[]): boolean =>
    value(option)
      ?.split(",")
      .some((word) => own.map(String).includes(word)) !== false;
  const all = processes.filter(({ command, name, parent, user, uid = user === "root" ? 0 : user }) => {
    const isMatch = regex.find(has("f") ? command : name, 0) !== undefined;
    return (isMatch && allows("P", parent) && allows("u", user, uid) && allows("U", user, uid)) !== has("v");
  });
  return selectByAge(all, has);
}

function selectByAge(matches: readonly PsProcess[], has: (option: string) => boolean): readonly PsProcess[] {
  const byAge = matches.toSorted((a, b) => a.startedAt - b.startedAt || a.pid - b.pid);
  if (has("n")) return byAge.slice(-1);
  return has("o") ? byAge.slice(0, 1) : matches;
}

function printMatches(texts: readonly string[], separator: string): ToolResult {
  return texts.length === 0 ? stdoutResult("", 1) : stdoutResult(`${texts.join(separator)}\n`);
}

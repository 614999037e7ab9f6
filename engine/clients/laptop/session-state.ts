// What a line of a session leaves for later lines. Constant settings are replayed as they were typed. A line that computes
// a value, which could differ or have effects the next time, has its shell report the result.
import { parseIn } from "../../foundations/posix/shell/parser.ts";
import { tokenize } from "../../foundations/posix/shell/tokens.ts";

/** Matches a command whose effect later lines depend on: a directory change, a setting or an assignment. */
const STATEFUL_COMMAND =
  /^\s*(?:(?:cd|export|unset|alias|set|declare|trap(?= +(?!-[lp]\b)\S))\b|\w+(?:\[.*\])?\+?=(?:\([^()]*\)|'[^']*'|"[^"]*"|[^\s'"])*\s*$)/;

/** A line that only defines a function. */
const FUNCTION = /^\s*[\w-]+\s*\(\)\s*\{[^]*\}\s*$/;

const COMPUTED_VALUE = /\$\(|`|\$\{?(?:RANDOM|(?:EPOCH)?SECONDS|\?)|\bread\s/;
const ASSIGNED_NAME = /(?:^|[\s;&|(])([A-Za-z_]\w*)(?:\[[^\]]*\])?\+?=/g;
const READ_NAMES = /\bread((?: +-?\w+)+)/g;
const CHANGE_DIRECTORY = /(?:^|[\s;&|])cd\s/;

/** The variables whose values the line's shell must report, with `PWD` for its directory. */
export function computedNamesIn(line: string): readonly string[] {
  if (!COMPUTED_VALUE.test(line) || FUNCTION.test(line)) return [];
  const assigned = [...line.matchAll(ASSIGNED_NAME)].map(([, name = ""]) => name);
  const read = [...line.matchAll(READ_NAMES)].flatMap(([, words = ""]) => words.match(/(?<= )[A-Za-z_]\w*/g) ?? []);
  return [...new Set([...assigned, ...read, ...(CHANGE_DIRECTORY.test(line) ? ["PWD"] : [])])];
}

/** Whether a line has `exit` outside quotes. A line with a syntax error does not run at all. */
export function mayExit(line: string): boolean {
  return /(?:^|[\s;&|{])exit\b/.test(line.replaceAll(/'[^']*'|"[^"]*"/g, "")) && !("problem" in parseIn("bash", line));
}

export function setsTrap(line: string): boolean {
  return /(?:^|[;&\n])\s*trap /.test(line);
}

/** A command whose effect a report includes. */
const REPORTED_COMMAND = /^\s*(?:cd\b|(?:(?:export|declare)\s[^=]*|\w+(?:\[.*\])?\+?)=)/;

/** The commands that restore the line's effects. `report` is the script that its shell has reported, if any. */
export function commandsToReplay(line: string, status: number, report: string | undefined): readonly string[] {
  const typed = status === 0 ? statefulCommandsIn(line) : [];
  return report === undefined ? typed : [...typed.filter((command) => !REPORTED_COMMAND.test(command)), report];
}

function statefulCommandsIn(line: string): readonly string[] {
  return FUNCTION.test(line) ? [line] : commandsIn(line).filter((command) => STATEFUL_COMMAND.test(command));
}

/** The commands up to the first line break, after which a here-document or the body of a compound command begins. */
function commandsIn(line: string): readonly string[] {
  const { tokens, starts } = tokenize(line, "bash");
  const commands: string[] = [];
  let from = 0;
  for (const [index, token] of tokens.entries()) {
    if (token.kind !== "operator" || !/^[;&\n]/.test(token.text)) continue;
    const at = starts[index] ?? 0;
    const command = line.slice(from, at);
    commands.push(command);
    if (token.text === "\n" && command.trim() !== "") return commands;
    from = at + token.text.length;
  }
  return [...commands, line.slice(from)];
}

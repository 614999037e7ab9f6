// Recognizes a probe whose command says nothing about the application. When in doubt, a command counts as a real test.
import type { Api } from "@workbook/engine";
import { SHELL, shellCallOf, type Statement, statementsOf, unwrapped } from "./statements.ts";

const SUCCEEDING = [
  /^(?:true|:|echo|printf|date|pwd|hostname|uname|whoami|set)(?: |$)/,
  /^(?:exit 0|then|else|fi|id|\S+ --version)$/,
  // These read their input, or a path that exists before the application starts.
  /^(?:cat|head|tail|wc|ls)(?: -\w+(?: \d+)?)*$/,
  /^(?:ls|stat|(?:test|\[) -[de])(?: -\w+)* \/(?:tmp|etc)?\/?(?: \])?$/,
  /^(?:cat|ls|stat|(?:test|\[) -[efr]) \/etc\/(?:hostname|hosts|passwd|os-release|resolv\.conf)(?: \])?$/,
];

/** As a whole command, this usually lists a part of the image. The patch warns that it may be a real test. */
const LISTING = /^ls [\w /]*$/;

/** Such a statement can end the script with an error, or wait until the probe times out. */
const INTERRUPTING = /^(?:exit(?! 0$)|while|until|for|case|source|\.|eval|trap|kill|sleep|wait)(?: |$)/;

/** Groups, substitutions and redirections, as to /dev/tcp, can fail in ways that the statements do not show. */
const UNREAD_SYNTAX = /[(){}`<]|>(?!&\d| *\/dev\/null)|\bexec\b/;
const LITERAL = /'[^']*'|"[^"$`]*"|^\s*#.*|\$\{\w+\}/gm;

export function alwaysSucceeds({ exec }: Api.Probe): boolean {
  const [program, ...args] = unwrapped(exec?.command ?? []);
  if (program === undefined) return false;
  if (!SHELL.test(program)) return allSucceed([{ words: [program, ...args], end: "" }], []);
  const { options, operand, isScript } = shellCallOf(args);
  if (!isScript || UNREAD_SYNTAX.test(operand.replaceAll(LITERAL, ""))) return false;
  return allSucceed(statementsOf(operand), options);
}

/** Whether all the statements that can decide the exit code succeed. */
function allSucceed(statements: readonly Statement[], shellOptions: readonly string[]): boolean {
  const commands = statements.map(commandOf);
  if (LISTING.test(commands.join(";"))) return true;
  if (commands.some((command) => INTERRUPTING.test(command))) return false;
  const options = [...shellOptions, ...commands.filter((command) => command.startsWith("set "))].join(" ");
  const stopsAtError = /-[a-z]*e|errexit/.test(options);
  const lists = split(statements, ["&&", "||", "|"]);
  const keywords = lists.map(([first]) => String(first?.words[0]));
  return lists.every((list, index) => {
    const isCondition = keywords[index] === "if" || keywords[index] === "elif";
    const endsBranch = [undefined, "elif", "else", "fi"].includes(keywords[index + 1]);
    return isCondition || !(stopsAtError || endsBranch) || listSucceeds(list, options);
  });
}

function commandOf({ words }: Statement): string {
  return words.join(" ").replace(/^(?:(?:then|else) )?(?:(?:\/usr)?\/bin\/)?/, "");
}

/** Groups the statements that these operators join. */
function split(statements: readonly Statement[], operators: readonly string[]): readonly (readonly Statement[])[] {
  const groups: Statement[][] = [[]];
  for (const statement of statements) {
    groups.at(-1)?.push(statement);
    if (!operators.includes(statement.end)) groups.push([]);
  }
  return groups.filter((group) => group.length > 0);
}

/** `&&` and `||` have the same precedence, and a list in the background counts as a success. */
function listSucceeds(list: readonly Statement[], options: string): boolean {
  let succeeds = true;
  let operator: string | undefined;
  for (const pipeline of split(list, ["|"])) {
    const deciding = options.includes("pipefail") ? pipeline : pipeline.slice(-1);
    const isCertain = deciding.map(commandOf).every((command) => SUCCEEDING.some((pattern) => pattern.test(command)));
    succeeds = operator === "||" ? succeeds || isCertain : succeeds && isCertain;
    operator = pipeline.at(-1)?.end;
  }
  return succeeds || operator === "&";
}

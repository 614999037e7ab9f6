// Splits the command of a hook or a probe into its statements, without running it.
import type { Api } from "@workbook/engine";

export const SHELL: RegExp = /^(?:\S*\/)?(?:ba|a|da|z|k)?sh$/;
const WRAPPER = /^(?:\S*\/)?(?:busybox|env|exec|command)$/;

export function unwrapped(words: readonly string[]): readonly string[] {
  return WRAPPER.test(words[0] ?? "") ? unwrapped(words.slice(1)) : words;
}

export interface ShellCall {
  readonly options: readonly string[];
  /** The first word after the options, which is a script with `-c`, and otherwise a file's name. */
  readonly operand: string;
  readonly isScript: boolean;
}

export function shellCallOf(args: readonly string[]): ShellCall {
  const operandAt = args.findIndex((word, index) => !/^[-+]/.test(word) && !/^-\w*o$/.test(args[index - 1] ?? ""));
  const options = args.slice(0, operandAt);
  return { options, operand: args[operandAt] ?? "", isScript: options.some((word) => /^-[a-z]*c[a-z]*$/.test(word)) };
}

export interface Statement {
  readonly words: readonly string[];
  /** The operator after it. */
  readonly end: string;
}

const REDIRECTION = /(?:\b\d|&)?>>?(?:&\d| *[^\s;&|"']+)/g;
const TOKEN = /#.*|&&|\|\||[;&|\n]|(?:"[^"]*"|'[^']*'|[^\s;&|"'])+/g;
const OPERATOR = /^(?:&&|\|\||[;&|\n])$/;
const VARIABLE = /\$(?:(\w+)|\{(\w+)(?::?-([^}]*))?\})/g;

export function statementsOf(script: string, env: Api.Container["env"] = []): readonly Statement[] {
  const expanded = (word: string): string =>
    word.replaceAll(VARIABLE, (whole, plain?: string, braced?: string, fallback?: string) => {
      const variable = env.findLast(({ name }) => name === (plain ?? braced));
      return (variable === undefined ? fallback : variable.value) ?? whole;
    });
  const statements: Statement[] = [];
  let words: string[] = [];
  for (const token of [...(script.replaceAll("\\\n", " ").replaceAll(REDIRECTION, " ").match(TOKEN) ?? []), ";"]) {
    if (OPERATOR.test(token)) {
      if (words.length > 0) statements.push({ words: unwrapped(words), end: token });
      words = [];
    } else if (!token.startsWith("#")) {
      words.push((token.startsWith("'") ? token : expanded(token)).replaceAll(/["']/g, ""));
    }
  }
  return statements;
}

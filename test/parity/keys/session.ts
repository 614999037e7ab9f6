/**
 * A recorded shell session, as in test/parity/data/keys:
 *
 *     $ a command
 *       what it printed, indented by two spaces
 *     = KEY ANSWER if PATTERN
 *
 * A line with `=` reads the output above it. The real answer is ANSWER if the output, with each run of white space as one space, matches the regular
 * expression. With KEY alone, the output is itself the answer. KEY is `chapter/question`, with `#1` for its first variant, or `chapter/lab:prediction`,
 * with `.row.column` for a cell and `*` for every row. An answer of several parts lists them in the lab's order, or as `left:right` for a matching
 * question. Other lines are comments.
 */
export interface SessionStep {
  readonly command: string;
  readonly output: string;
  /** The readings and comments that follow. */
  readonly notes: readonly string[];
}

export interface Session {
  readonly head: readonly string[];
  readonly steps: readonly SessionStep[];
}

export function parseSession(text: string): Session {
  const [head = "", ...parts] = text.trimEnd().split(/^\$ /m);
  const steps = parts.map((part) => {
    const [command = "", ...lines] = part.replace(/\n$/, "").split("\n");
    const output = lines.filter((line) => line.startsWith("  ")).map((line) => line.slice(2));
    return { command, output: output.join("\n"), notes: lines.filter((line) => !line.startsWith("  ")) };
  });
  return { head: head.replace(/\n$/, "").split("\n"), steps };
}

export function printSession({ head, steps }: Session): string {
  const lines = steps.flatMap(({ command, output, notes }) => {
    const printed = output.split("\n").filter((line) => line.trim() !== "");
    return [`$ ${command}`, ...printed.map((line) => `  ${line.trimEnd()}`), ...notes];
  });
  return `${[...head, ...lines].join("\n")}\n`;
}

export interface KeyReading {
  readonly key: string;
  readonly output: string;
  /** Undefined where the output does not match the pattern. */
  readonly answer: string | undefined;
}

export function readingsOf({ steps }: Session): readonly KeyReading[] {
  return steps.flatMap((step) => {
    const output = step.output.trim().replace(/\s+/g, " ");
    return step.notes.filter((note) => note.startsWith("=")).map((note) => readingOf(note, output));
  });
}

function readingOf(note: string, output: string): KeyReading {
  const [, key, answer, pattern] = /^= (\S+)(?: (\S+) if (.+))?$/.exec(note) ?? [];
  if (key === undefined) throw new Error(`expected "= KEY" or "= KEY ANSWER if PATTERN", found "${note}"`);
  if (pattern === undefined) return { key, output, answer: output };
  return { key, output, answer: new RegExp(pattern).test(output) ? answer : undefined };
}

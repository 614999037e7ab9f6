import type { BenchCard } from "../../runtime/protocol/card.ts";

/**
 * Whether a run enters more than half of the reference answer's commands, or writes at least half of the lines that the reference adds to the files.
 * `inputs` are the run's commands and file texts. What the task, the questions or the given files already show is no secret.
 */
export function revealsSolution(
  { reference, files, handIn, words }: Pick<BenchCard, "reference" | "files" | "handIn" | "words">,
  inputs: readonly string[],
): boolean {
  const labels = Object.values(words.predictions).flatMap(({ ask, options = {} }) => [ask, ...Object.values(options)]);
  const known = [words.task, ...labels, ...handIn, ...files.map(({ text }) => text)].join("\n");
  const secretsIn = (lines: readonly string[]): readonly string[] =>
    lines.map((line) => line.trim()).filter((line) => !known.includes(line) && !line.startsWith("sleep "));
  const isShown = (line: string): boolean => inputs.some((input) => input.includes(line));
  const commands = secretsIn(reference?.commands ?? []);
  const added = secretsIn(Object.values(reference?.files ?? {}).flatMap((text) => text.split("\n")));
  return (
    commands.filter(isShown).length > commands.length / 2 ||
    (added.length > 0 && added.filter(isShown).length >= added.length / 2)
  );
}

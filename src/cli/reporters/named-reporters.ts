import { InvalidInput } from "../invalid.ts";
import { cliText } from "../text.ts";

export interface NamedReporter {
  readonly name: string;
  /** Undefined for standard output. */
  readonly file: string | undefined;
}

/** Parses `--reporter NAME` and `--reporter NAME=FILE`. `--output` applies to the one without a file. */
export function namedReporters(options: readonly string[], output: string | undefined): readonly NamedReporter[] {
  const named = options.map((text) => {
    const [name, ...file] = text.split("=");
    return { name, file: file.length === 0 ? undefined : file.join("=") };
  });
  if (output !== undefined && named.filter(({ file }) => file === undefined).length !== 1)
    throw new InvalidInput(cliText.oneOutput());
  return named.map(({ name, file = output }) => ({ name, file }));
}

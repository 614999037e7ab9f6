// The language of the running command. `labs` and `engine` have none, so they are given this one as an argument.
import type { Translation } from "@workbook/labs";
import type { Terminal } from "./terminal.ts";

let current: Translation | undefined;

/** Undefined selects English. */
export function setTranslation(chosen: Translation | undefined): void {
  current = chosen;
}

export function translation(): Translation | undefined {
  return current;
}

/** The translation of the catalog with this path in the repository, unless the language is English. */
export function translated<Catalog = Readonly<Record<string, string>>>(path: string): Catalog | undefined {
  return current?.catalogs[path] as Catalog | undefined;
}

/** The language of output that programs read. Only `--lang` and WORKBOOK_LANG change it, so a script works in every locale. */
export function translationForPrograms({ langOption, environment }: Terminal): Translation | undefined {
  return (langOption ?? environment["WORKBOOK_LANG"] ?? "") === "" ? undefined : current;
}

/** Runs a synchronous function in that language. */
export function forPrograms<Result>(terminal: Terminal, produce: () => Result): Result {
  const before = current;
  current = translationForPrograms(terminal);
  try {
    return produce();
  } finally {
    current = before;
  }
}

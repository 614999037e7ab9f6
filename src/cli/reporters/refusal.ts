// When nothing can be graded, the page of a CI job must still say why, and what to do about it.
import { formatInvalidInput, InvalidInput, withRelativePath } from "../invalid.ts";
import { escapeMarkdown } from "../output/markdown-text.ts";
import { outputFile } from "../output/output-file.ts";
import { printable } from "../output/printable.ts";
import type { Terminal } from "../terminal.ts";
import { reportText } from "../text.ts";
import { annotation } from "./github.ts";
import { namedReporters } from "./named-reporters.ts";

const TITLE = { title: "workbook" };

const REFUSALS = new Map<string, (reason: string) => string>([
  ["markdown", (reason) => `## kube-workbook: ${reportText.nothingGraded()}\n\n${escapeMarkdown(reason)}\n`],
  [
    "github",
    (reason) => `${annotation("error", TITLE, reason)}\n${annotation("notice", TITLE, reportText.nothingGraded())}\n`,
  ],
  ["github-output", () => "points=\nmax-points=\npassed=false\n"],
]);

interface ReporterOptions {
  readonly reporter: readonly string[];
  readonly output?: string | undefined;
}

/** Writes the reason into the reports for GitHub. Any other earlier report stays as it is. */
export function reportRefusal(error: InvalidInput, { reporter, output }: ReporterOptions, terminal: Terminal): void {
  const reason = printable(formatInvalidInput(withRelativePath(terminal.workingDirectory, error)));
  try {
    for (const { name, file } of namedReporters(reporter, output)) {
      const text = REFUSALS.get(name)?.(reason);
      if (text !== undefined) (file === undefined ? terminal.out : outputFile(file, terminal))(text);
    }
  } catch (failure) {
    // The report itself may be what was refused. Standard error has the reason in any case.
    if (!(failure instanceof InvalidInput)) throw failure;
  }
}

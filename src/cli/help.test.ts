// docs/guide/commands.md is generated from the help. Update it with `npm test -- src/cli/help.test.ts -u`.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { displayWidth } from "@workbook/engine";
import { expect, test } from "vitest";
import { runWorkbook } from "../../test/cli/run-workbook.ts";
import { overview, usageOf, usages } from "./help.ts";
import { ROOT } from "./root.ts";
import help from "./text/en/help.json" with { type: "json" };

const INTRODUCTION = `---
# Generated from src/cli/text/en/help.json by src/cli/help.test.ts. Do not edit.
description: The commands of the workbook command line, its languages and its exit codes.
---

# Command reference

To get the \`workbook\` command, [install the package](install.md). In a clone, \`node src/cli/bin.mjs\` runs the same command.
`;

const COMMANDS = `## Commands

\`workbook COMMAND --help\` prints a command's arguments and options.
`;

const LANGUAGE = `## Language

\`--lang\` selects \`en\` or \`zh-Hans\`. The default is \`WORKBOOK_LANG\`, or else the locale. Every command takes this option, and \`kubectl\` takes it as its first argument. The locale is the first of \`LC_ALL\`, \`LC_MESSAGES\` and \`LANG\` that is set: \`zh_CN.UTF-8\` selects Chinese. The locale does not affect \`--json\`, or any report other than \`pretty\` and \`markdown\`.

Points, ids, hashes and seeds are the same in every language, so work that was started in one can be graded in another. Simulated output stays in English, as do errors in a custom lab's definition and the trials of \`verify\`.
`;

const OUTPUTS = `## Output files

A report replaces only an empty file or an earlier report, and never an input. A gradebook or another report for people must be unedited, by its checksum in \`.workbook\` beside it. A report for \`$GITHUB_STEP_SUMMARY\` or \`$GITHUB_OUTPUT\` is appended. Each file is written whole or not at all, so you can run an interrupted command again.
`;

const CACHE = `## The cache

The command keeps its compiled code and each lab's starting cluster in \`kube-workbook\` below \`XDG_CACHE_HOME\`, or else below \`~/.cache\`, \`~/Library/Caches\` on macOS or \`%LOCALAPPDATA%\` on Windows. That takes at most 200 MB, holds no answers, and may be deleted at any time.
The command replaces a damaged entry, and ignores a directory that other users can enter. \`WORKBOOK_CACHE=off\` turns the cache off.
`;

/** Aligned as the formatter aligns it. */
function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = head.map((_, column) => Math.max(...[head, ...rows].map((row) => row[column]?.length ?? 0)));
  const lines = [head, widths.map((width) => "-".repeat(width)), ...rows];
  return lines
    .map((row) => `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(" | ")} |\n`)
    .join("");
}

test("the command reference is current", async () => {
  const commands = table(
    ["Command", "Purpose"],
    Object.entries(usages()).map(([name, { summary }]) => [`\`${name}\``, summary]),
  );
  const codes = table(
    ["Code", "Meaning"],
    help.exitMeanings.map((meaning, code) => [String(code), meaning]),
  );
  const page = [INTRODUCTION, COMMANDS, commands, LANGUAGE, OUTPUTS, CACHE, "## Exit codes\n", codes].join("\n");
  await expect(page).toMatchFileSnapshot(join(ROOT, "docs/guide/commands.md"));
});

test("the overview has each command in one group", () => {
  expect(
    overview()
      .match(/(?<=^ {2}workbook )\w+/gm)
      ?.toSorted(),
  ).toEqual(Object.keys(usages()).toSorted());
  expect(overview()).toMatch(/^For learners:\n[^]*^For teachers:\n[^]*^For authors/m);
});

test.each(["en", "zh-Hans"])("all help fits in 100 columns in %s", async (language) => {
  for (const topic of [[], ...Object.keys(usages()).map((name) => [name])]) {
    const { out } = await runWorkbook(ROOT, ["help", ...topic, "--lang", language]);
    expect(out.split("\n").filter((line) => displayWidth(line) > 100)).toEqual([]);
  }
});

test.each([
  ["play", ["commands/play.ts"]],
  ["start", ["commands/start.ts"]],
  ["grade", ["grade/grade-options.ts"]],
])("the help for %s lists exactly the options that it parses", (name, files) => {
  const source = files.map((file) => readFileSync(join(ROOT, "src/cli", file), "utf8")).join();
  const parsed = [...new Set(source.match(/[\w-]+(?="?: \{ type: ")/g))];
  expect(
    usageOf(name)
      ?.match(/(?<=^ {2}--)[\w-]+/gm)
      ?.toSorted(),
  ).toEqual(parsed.toSorted());
});

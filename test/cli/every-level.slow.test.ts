// What holds for each of the book's levels in a terminal, in a new assignment of the ready course.
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exec } from "@workbook/engine";
import { labs, prepare, words } from "@workbook/labs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { levelCommands } from "../../src/cli/handout/level-commands.ts";
import type { GradeDocument } from "../../src/cli/results/grade-document.ts";
import { runWorkbook } from "./run-workbook.ts";

const PAGE_WORDS =
  /\b(?:[Cc]lick|[Dd]rag|[Tt]ap\b|picture|button|slider|scissors|dashed|yellow|(?:in the|this) page|[Pp]ress \**(?:Apply|Undo|Reset)).{0,30}/g;
/** What a template leaves behind. Capitals, as in `kubectl get KIND`, and JSONPath's `{end}` are syntax. */
const UNFILLED = /<<\w+>>|(?<![$%\w])\{(?!end\})[a-z]\w*\}|\bundefined\b|\bNaN\b|\[object /g;
/** Source: POSIX, Shell Command Language, 2.8.2. */
const COMMAND_NOT_FOUND = 127;

const home = mkdtempSync(join(tmpdir(), "workbook-every-level-"));
const typed = (line: string) => runWorkbook(home, line.split(" "));
const levels = labs.filter(({ level }) => level !== undefined);

beforeAll(() => typed("start interview --assignment course"), 0);
afterAll(() => rmSync(home, { recursive: true }));

describe.each(levels.map((lab) => [lab.id, lab] as const))("%s", { timeout: 0 }, (id, lab) => {
  const directory = `course/${id}`;

  test("has texts without a placeholder, which make sense without the page", async () => {
    const { code, out } = await typed(`next ${directory}`);
    expect(code).toBe(0);
    const files = ["task.md", "hints.md"].map((name) => readFileSync(join(home, directory, name), "utf8"));
    const printed = [out, ...files].join("\n");
    expect(printed.match(UNFILLED)).toBeNull();
    const variables = JSON.stringify(lab.level!.clicks ?? {}).match(/(?<=<<)(?!name>|id>)\w+/g) ?? [];
    expect(variables.filter((name) => printed.includes(name.toUpperCase()))).toEqual([]);
    const { checks, messages, facts, simplified, level } = words.labs[id]!;
    const later = JSON.stringify([checks, messages, facts, simplified[0], level?.learned]);
    expect([printed, later].join("\n").match(PAGE_WORDS)).toBeNull();
  });

  if (JSON.stringify(lab.level!.clicks ?? {}).includes('"command"'))
    test("offers commands that run in place of its clicks", () => {
      const { lines } = levelCommands(lab);
      const { start } = prepare(lab);
      expect(lines).not.toEqual([]);
      for (const line of lines.filter((one) => !one.endsWith(" "))) {
        const { exitCode, stderr } = exec(start, line);
        expect(exitCode, line).not.toBe(COMMAND_NOT_FOUND);
        expect(stderr, line).not.toMatch(/syntax error|unexpected|not simulated|could not resolve|unknown flag/i);
      }
    });

  test("earns nothing as it starts, or after an edit that changes nothing", async () => {
    const grade = async () => {
      const { out } = await typed(`grade ${directory} --locked course/workbook.lock.json --lab ${id} --reporter json`);
      return (JSON.parse(out) as GradeDocument).labs.map(({ points, attempted }) => ({ points, attempted }));
    };
    expect(await grade()).toEqual([{ points: 0, attempted: false }]);
    for (const { path } of lab.files.filter(({ isEditable }) => isEditable))
      appendFileSync(join(home, directory, path), path.endsWith(".yaml") ? "\n# A note\n" : "\n");
    if (lab.takesCommands === true) appendFileSync(join(home, directory, "commands.sh"), "sleep 1\n");
    expect(await grade()).toMatchObject([{ points: 0 }]);
  });
});

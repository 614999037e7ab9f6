import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseYaml } from "@workbook/engine";
import { expect, test } from "vitest";
import { ROOT } from "../../src/cli/root.ts";
import { runTranslate } from "../../src/tools/translate/commands.ts";
import { findSources, sourceAt } from "../../src/translations/sources.ts";
import { translateSource } from "../../src/translations/translate-source.ts";
import type { Unit } from "../../src/translations/unit.ts";
import { readTree } from "../structure/tree.ts";

test("every translation is valid and up to date, or marked stale", () => {
  const { output, exitCode } = runTranslate(ROOT, ["check"]);
  expect(exitCode, output).toBe(0);
});

test("every file of English text is a source", () => {
  const paths = ["engine", "labs", "src"].flatMap(readTree).map(({ path }) => path);
  const english = paths.filter((path) => /\/en(?:\/.+)?\.(?:json|yaml)$|\/task\.md$/.test(path));
  expect(english.length).toBeGreaterThan(30);
  expect(english.filter((path) => sourceAt(path) === undefined)).toEqual([]);
});

/** A mark that a translation adds to its English, so that every block and file is written anew. */
const MARK = "译";

function valueOf(text: string, version?: "1.2"): string {
  const parsed = parseYaml(text, version);
  return JSON.stringify(parsed.kind === "documents" ? parsed.documents[0]?.value : parsed.error);
}

/** What a file means to the parsers that read it. */
function meaningOf(path: string, text: string): string {
  if (path.endsWith(".yaml")) return valueOf(text, "1.2");
  if (path.endsWith(".json"))
    return JSON.stringify(JSON.parse(text), (key, value) =>
      key === "name" && path.includes("glossary")
        ? undefined
        : Object.keys(value).join() === "one,other"
          ? value.other
          : value,
    );
  return text
    .replace(/^```(?:figure|explorable)\n([^]*?)^```$/gm, (_, block) => valueOf(block))
    .replace(/^description: .*/m, (line) => valueOf(line))
    .replace(/ \{\/\* #.*/g, (anchor) => (path.startsWith("docs/guide/") ? "" : anchor))
    .replace(/^\|.*/gm, (row) => row.replace(/ +|(?<=-)-+/g, ""))
    .replace(/\s\((00\d-[\d\s,-]+)\)/g, (_, ids) => ` (${ids.replace(/\s/g, " ")})`);
}

test("translating every source changes nothing but its texts, whose keys are distinct", () => {
  const units: (Unit & { group: string })[] = [];
  for (const source of findSources(ROOT)) {
    const text = translateSource(ROOT, source, (unit) => {
      units.push({ ...unit, group: source.group });
      return unit.format === "mdx" || unit.key.endsWith("/task") ? unit.english : unit.english + MARK;
    });
    const english = readFileSync(join(ROOT, source.path), "utf8");
    // A picture's phrases stay, and their translations are added as `shown`.
    const meaning = meaningOf(source.path, text)
      .replaceAll(MARK, "")
      .replace(/("phrases":(\[.*?\])),"shown":\2/g, "$1");
    expect(meaning, source.path).toBe(meaningOf(source.path, english).replaceAll(MARK, ""));
  }
  const keys = Map.groupBy(units, ({ group, key }) => `${group} ${key}`);
  expect(keys.size).toBeGreaterThan(20_000);
  expect([...keys].filter(([, same]) => same.length > 1).map(([key]) => key)).toEqual([]);
  const titles = new Set(units.filter(({ group }) => group === "contents").map(({ english }) => english));
  expect(units.filter(({ borrowedFrom, english }) => borrowedFrom !== undefined && !titles.has(english))).toEqual([]);
});

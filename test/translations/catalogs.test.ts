// The compiler checks the ids of a catalog, but it does not see the placeholders in a JSON file, or an entry that nothing uses.
import { globSync, readFileSync } from "node:fs";
import { basename, join, posix } from "node:path";
import { expect, test } from "vitest";
import { findFiles } from "../../src/tools/testing/repository.ts";
import { isCode, isTest, readTree, top } from "../structure/tree.ts";

const sources = ["engine/cluster", "labs", "src"].flatMap(readTree).filter((file) => isCode(file) && !isTest(file));

const settings = ["docusaurus.config.ts", "sidebars.ts"].map((path) => ({
  path,
  text: readFileSync(join(top, path), "utf8"),
}));

/** A computed id, as in `labText[kind]`, is named in the same file or in a type of the session. */
const unions = sources
  .map(({ path, text }) => (/^src\/runtime\/|\/(year-link|relay\/model)\.ts$/.test(path) ? text : ""))
  .join();

function read(path: string): Record<string, unknown> {
  return JSON.parse(readFileSync(join(top, path), "utf8"));
}

/** The text from `start` to the parenthesis that closes the call. */
function argumentsAt(code: string, start: number): string {
  let end = start;
  for (let depth = 1; depth > 0 && end < code.length; end++)
    depth += code[end] === "(" ? 1 : code[end] === ")" ? -1 : 0;
  return code.slice(start, end - 1).trim();
}

/** Facts that are passed as a variable, or spread, are not checked. */
function missingFacts(entry: unknown, given: string): readonly string[] {
  if (/^[^{]|\.\.\./.test(given)) return [];
  const names = [...JSON.stringify(entry).matchAll(/\{(\w+)\}/g)].map(([, name = ""]) => name);
  const needed = new Set(typeof entry === "string" ? names : [...names, "count"]);
  return [...needed].filter((name) => !new RegExp(`[{,]\\s*${name}\\s*[:,}]`).test(given));
}

function problemsOf(
  catalog: Record<string, unknown>,
  catalogName: string,
  users: readonly { text: string }[],
): readonly string[] {
  return Object.entries(catalog).flatMap(([id, entry]) => {
    const [group] = id.split(".");
    const uses = users.flatMap(({ text: code }) =>
      [...code.matchAll(new RegExp(`\\b${catalogName}(?:\\s*\\.${group}\\b|\\[)(\\()?`, "g"))].map((use) => ({
        code,
        use,
      })),
    );
    const isNamed = ({ code, use }: (typeof uses)[number]) =>
      !use[0].includes("[") ||
      new RegExp(`\\b${group}\\b`).test(code) ||
      code.includes("as keyof") ||
      unions.includes(`"${group}"`);
    const calls = uses.flatMap(({ code, use }) =>
      use[1] && id === group && !use[0].includes("[") ? [argumentsAt(code, use.index + use[0].length)] : [],
    );
    return [
      ...(uses.some(isNamed) ? [] : [`${id} is not used`]),
      ...calls.flatMap((given) => missingFacts(entry, given).map((name) => `${id}(${given}) lacks ${name}`)),
    ];
  });
}

test("a missing fact and an unused entry are found", () => {
  const catalog = { a: "{x} of {y}", b: { one: "a Pod", other: "Pods" }, c: "", d: "{x}" };
  const code = "labText.a({ x: f(y) }); labText.b(); labText.d({ x });";
  expect(problemsOf(catalog, "labText", [{ text: code }])).toEqual([
    "a({ x: f(y) }) lacks y",
    "b() lacks count",
    "c is not used",
  ]);
});

/** The catalogs that are not named after their file, as `labIndexText` is after `lab-index.json`. */
const NAMES: Readonly<Record<string, string>> = {
  "src/pictures/text/en/views.json": "clusterViewText",
  "src/cli/text/en/messages.json": "cliText",
  "labs/kinds/exams/text/en.json": "examText",
  "labs/format/text/en.json": "labFormatText",
  "labs/kinds/incidents/text/en.json": "remarkText",
  "labs/kinds/quiz/text/en.json": "quizRunText",
  "labs/templating/text/en.json": "templatingText",
  "labs/verify/text/en.json": "trialText",
};

/** The catalogs whose ids are part of a picture's data, with the files that name those ids in strings. */
const IDS_IN_DATA: Readonly<Record<string, RegExp>> = {
  "src/pictures/text/en/paths-picture.json": /^src\/pictures\/drawings\/security\/webhooks\/model/,
  "src/pictures/text/en/places.json": /^src\/pictures\/drawings\/scheduling\/zones\/reader/,
  "src/pictures/text/en/raft.json": /^src\/pictures\/drawings\/control-plane\/raft\/key-(?:model|reader|shops)/,
  "src/pictures/text/en/address-map.json": /\/address-map\/model/,
  "src/pictures/text/en/bakery.json": /\/bakery\/model|\/workloads\/bakery/,
  "src/pictures/text/en/switchboard.json": /\/switchboard\/reader/,
  "src/pictures/text/en/vitals.json": /\/vitals\/phase-key/,
  "src/pictures/text/en/vitals-task.json": /\/workloads\/vitals/,
  "src/features/quiz/text/en/quiz-verdict.json": /^labs\/kinds\/quiz\/verdict/,
  "src/pictures/text/en/sketch.json": /^src\/pictures\/drawings\/.*\.ts$/,
  "src/pictures/text/en/time-lanes.json":
    /^src\/pictures\/drawings\/(?:\w+\/)?(?:alert|lanes|lifelines|memory|reading|scaling)\//,
};

const CATALOGS = [
  "{src,src/pictures,src/workbench,src/features/*}/text/en/*.json",
  "src/cli/text/en/!(help).json",
  ...Object.keys(NAMES),
];

/** The site, the command line and the labs each have an `examText`. */
function layerOf(path: string): string {
  return /^(?:engine|labs|src\/cli)\//.exec(path)?.[0] ?? "site";
}

test.each(findFiles(CATALOGS))("each entry of %s is used, with the facts that it names", (path) => {
  const name = NAMES[path] ?? `${basename(path, ".json").replace(/-(\w)/g, (_, letter) => letter.toUpperCase())}Text`;
  const users = [...sources, ...settings].filter(
    (file) => layerOf(file.path) === layerOf(path) && file.text.includes(name),
  );
  const strings = sources
    .filter((file) => IDS_IN_DATA[path]?.test(file.path))
    .flatMap(({ text }) => [...text.matchAll(/"([\w-]+)"/g)].map(([, id]) => ({ text: `${name}.${id}` })));
  expect(problemsOf(read(path), name, [...users, ...strings])).toEqual([]);
});

test("the code that builds a chapter, which loads with the first lab, imports no catalog for lab authors", () => {
  const reached = new Set(["labs/format/build-chapter.ts"]);
  for (const path of reached)
    for (const [, to = ""] of readFileSync(join(top, path), "utf8").matchAll(/^import (?!type )[^;]*?"(\.[^"]+)"/gm))
      reached.add(posix.join(path, "..", to));
  expect(reached).toContain("labs/format/conditions.ts");
  expect([...reached].filter((path) => /^labs\/(format|verify)\/text\//.test(path))).toEqual([]);
});

test("each message of the engine has a sentence, and the facts that it names", () => {
  const catalogs = globSync("engine/cluster/text/en/*.json", { cwd: top }).map(read);
  const calls = sources.flatMap(({ path, text }) =>
    path.startsWith("engine/")
      ? [...text.matchAll(/\bmessage\("([\w-]+)",?/g)].map(
          (call) => [call[1] ?? "", argumentsAt(text, call.index + call[0].length)] as const,
        )
      : [],
  );
  const isComplete = ([id, given]: (typeof calls)[number]) =>
    catalogs.some((catalog) => id in catalog && missingFacts(catalog[id], given).length === 0);
  expect(calls.length).toBeGreaterThan(20);
  expect(calls.filter((call) => !isComplete(call))).toEqual([]);
});

test("each explanation of an add-on has a sentence in the event log, and each such sentence is used", () => {
  const reasons = { "cluster-autoscaler": "NodeNeeded", descheduler: "PodDescheduled", vpa: "ResourcesOutdated" };
  const events = Object.keys(read("engine/cluster/text/en/events.json"));
  for (const [addOn, reason] of Object.entries(reasons)) {
    const code = readTree(`engine/addons/${addOn}`).flatMap((file) => (isTest(file) ? [] : [file.text]));
    const used = [...code.join().matchAll(/\bwhy: "(.+?)"/g)].map(([, id]) => `${reason} ${id}`);
    expect(used.toSorted()).toEqual(events.filter((id) => id.startsWith(reason)));
  }
});

test("no text is written into code through Docusaurus's translate", () => {
  expect(sources.filter(({ text }) => text.includes("@docusaurus/Translate")).map(({ path }) => path)).toEqual([]);
});

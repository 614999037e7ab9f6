// The inputs that real repositories have.
import { execFileSync, spawn } from "node:child_process";
import { closeSync, openSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseYaml, printYaml } from "@workbook/engine";
import { type DrillOverview, drillSentence, drillTextIn, planDrills } from "@workbook/labs";
import { zipSync } from "fflate";
import { expect, onTestFinished, test } from "vitest";
import { HARDENED } from "../../../test/drill/applications.ts";
import { directoryWith } from "../../../test/drill/directory.ts";
import { ENTRIES_MAX, MIB } from "../../runtime/own-files/limits.ts";
import { chooseDrillFiles } from "../../kinds/drill/drill-files.ts";
import { formatInvalidInput, formatLocation, type InvalidInput, withRelativePath } from "../invalid.ts";
import { ownFilesText } from "../text.ts";
import { readDrillInput } from "./drill-input.ts";

type Options = Parameters<typeof readDrillInput>[1];

/** The workloads and the notes, or the errors, a line each. */
function linesFor(home: string, paths = ["."], options: Options = {}, inputDescriptor = 0): readonly string[] {
  const terminal = { out: () => {}, error: () => {}, environment: {}, workingDirectory: home, inputDescriptor };
  try {
    const plan = planDrills(readDrillInput(paths, options, terminal).input);
    if (plan.kind === "plan") return overviewLines(plan.overview);
    return plan.problems.map(
      ({ file = "", line, message }) =>
        `${formatLocation({ file, line })}: ${drillSentence(message, drillTextIn(undefined))}`,
    );
  } catch (error) {
    return [formatInvalidInput(withRelativePath(home, error as InvalidInput))];
  }
}

function overviewLines({ workloads, untried, skipped }: DrillOverview): readonly string[] {
  return [
    ...workloads.map(({ id, replicas, origin }) => `${id} ×${replicas} ${formatLocation(origin)}`),
    ...untried.map(({ subject, message }) => `? ${subject} ${message.id}`),
    ...skipped.flatMap(({ subject, message }) => (message.id === "skippedObject" ? [] : `${subject} ${message.id}`)),
  ];
}

function withLarge(home: string, sizes: Readonly<Record<string, number>>): string {
  for (const [path, size] of Object.entries(sizes)) truncateSync(join(home, path), size * MIB);
  return home;
}

const REPLICAS = "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\nspec: { replicas: 3 }\n";

test("a kustomization gets the files that its generators and transformers read", () => {
  const home = directoryWith({
    "gen/kustomization.yaml": "resources: [map.yaml]",
    "gen/map.yaml": "apiVersion: builtin\nkind: ConfigMapGenerator\nmetadata: { name: settings }\nliterals: [a=b]",
    "app/kustomization.yaml": "resources: [web.yaml]\ngenerators: [../gen]\ntransformers: [more.yaml]",
    "app/more.yaml": "apiVersion: builtin\nkind: PatchTransformer\nmetadata: { name: a }\npath: patches/r.yaml",
    "app/patches/r.yaml": REPLICAS,
    "app/web.yaml": HARDENED,
  });
  for (const path of ["app", ".", "app/kustomization.yaml"])
    expect(linesFor(home, [path])).toEqual(["deployment/web ×3 app/web.yaml:1"]);
  expect(linesFor(join(home, "app"))).toEqual([`deployment/web ×3 ${home}/app/web.yaml:1`]);
});

test.each([
  ["../plain", "unable to find one of 'kustomization.yaml'"],
  ["../plain/web.yaml", "is not in or below"],
  ["link.yaml", "no such file"],
])("a kustomization that may not use %s gets Kustomize's reason", (resource, reason) => {
  const home = directoryWith({ "plain/web.yaml": HARDENED, "app/kustomization.yaml": `resources: [${resource}]` });
  symlinkSync("../plain/web.yaml", join(home, "app/link.yaml"));
  expect(linesFor(home, ["app"])).toEqual([expect.stringContaining(reason)]);
});

test("an overlay below a component is still tried", () => {
  const home = directoryWith({
    "kustomization.yaml": "kind: Component\nnamePrefix: a-",
    "app/kustomization.yaml": "resources: [web.yaml]",
    "app/web.yaml": HARDENED,
  });
  expect(linesFor(home)).toEqual(["deployment/web ×2 app/web.yaml:1", "kustomization.yaml skippedUnused"]);
});

test("the patches of a broken kustomization and of an unused component are not taken for manifests", () => {
  const home = directoryWith({
    "web.yaml": HARDENED,
    "broken/kustomization.yaml": "resources: [gone.yaml]\npatches: [{ path: patches/r.yaml }]",
    "broken/patches/r.yaml": REPLICAS,
    "extra/kustomization.yaml": "kind: Component\npatches: [{ path: patches/r.yaml }]",
    "extra/patches/r.yaml": REPLICAS,
  });
  expect(linesFor(home).filter((line) => !line.endsWith("skippedUnused"))).toEqual([
    "deployment/web ×2 web.yaml:1",
    "? broken/kustomization.yaml notRendered",
  ]);
});

test("a workload has its own file and line, through Kustomize and through Helm", () => {
  const other = HARDENED.replaceAll(/\bweb\b/g, "web-api");
  const home = directoryWith({
    "base/kustomization.yaml": "resources: [all.yaml]",
    "base/all.yaml": `${HARDENED}---\n${other}`,
    "live/kustomization.yaml": "resources: [../base]\nnamePrefix: live-\npatches: [{ path: r.yaml }]",
    "live/r.yaml": REPLICAS,
    "chart/Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0",
    "chart/templates/all.yaml": `{{ if false }}\n${HARDENED}{{ end }}\n---\n${other}`,
  });
  expect(linesFor(home, ["live", "chart"])).toEqual([
    "deployment/web-api ×2 chart/templates/all.yaml:38",
    "deployment/live-web ×3 base/all.yaml:1",
    "deployment/live-web-api ×2 base/all.yaml:36",
  ]);
});

const CHART = {
  "web/Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n",
  "web/values.yaml": "replicas: 1\n",
  "web/templates/all.yaml": HARDENED.replace("replicas: 2", "replicas: {{ .Values.replicas }}"),
};

test.each([
  ["docs/", "deployment/web ×1 web/templates/all.yaml:1"],
  ["*.mp4", "deployment/web ×1 web/templates/all.yaml:1"],
  ["*.png", "web/docs/demo.mp4: is larger than 16 MiB"],
])("a large file in a chart whose .helmignore has %s", (rule, expected) => {
  const home = directoryWith({ ...CHART, "web/.helmignore": `${rule}\n`, "web/docs/demo.mp4": "" });
  expect(linesFor(withLarge(home, { "web/docs/demo.mp4": 17 }), ["web"])).toEqual([expected]);
});

test("the limits apply only to the files that matter", () => {
  const files = { "web.yaml": HARDENED, "film.mp4": "", "data.json": '{"rows": [', "big.yaml": "rows:" };
  const home = withLarge(directoryWith(files), { "film.mp4": 70, "data.json": 17, "big.yaml": 17 });
  const unread = ["big.yaml", "data.json", "film.mp4"].map((path) => `${path} skippedUnread`);
  expect(linesFor(home)).toEqual(["deployment/web ×2 web.yaml:1", ...unread]);
  expect(linesFor(home, ["film.mp4"])).toEqual(["film.mp4: is larger than 16 MiB"]);
  writeFileSync(join(home, "kustomization.yaml"), "configMapGenerator: [{ name: a, files: [data.json] }]");
  expect(linesFor(home)).toEqual(["data.json: is larger than 16 MiB"]);
  expect(linesFor(withLarge(home, { "web.yaml": 17 }))).toEqual(["web.yaml: is larger than 16 MiB"]);
});

test("source code neither counts against the number of files nor pushes a manifest out", () => {
  const code = Array.from({ length: ENTRIES_MAX + 1 }, (_, index) => ({ path: `src/${index}.go`, size: 10_000 }));
  const manifest = { path: "web.yaml", size: 20_000 };
  const choosing = chooseDrillFiles([...code, manifest], ownFilesText);
  expect(choosing.next().value).toBe(manifest);
  const { value } = choosing.next(Buffer.from(HARDENED));
  expect(value instanceof Set && value.has(manifest)).toBe(true);
});

test("a zip file may have a large file that does not matter", () => {
  const zip = zipSync({ "web.yaml": Buffer.from(HARDENED), "film.mp4": new Uint8Array(17 * MIB) }, { level: 0 });
  expect(linesFor(directoryWith({ "a.zip": zip }), ["a.zip"])).toEqual([
    "deployment/web ×2 a.zip/web.yaml:1",
    "a.zip/film.mp4 skippedUnread",
  ]);
});

test("an archive is a chart only if it has one, and a damaged chart is not tried", () => {
  const home = directoryWith({ ...CHART, "app/notes.tgz": "text", "app/db-1.0.0.tgz": "text" });
  execFileSync("tar", ["-czf", "app/backup.tar.gz", "web/templates"], { cwd: home });
  execFileSync("tar", ["-czf", "app/flat.tgz", "-C", "web", "values.yaml"], { cwd: home });
  execFileSync("tar", ["-czf", "app/web.tgz", "web"], { cwd: home });
  expect(linesFor(home, ["app"])).toEqual([
    "deployment/web ×1 app/web.tgz/templates/all.yaml",
    "? app/db-1.0.0.tgz notRendered",
    ...["backup.tar.gz", "flat.tgz", "notes.tgz"].map((name) => `app/${name} skippedArchive`),
  ]);
});

test("manifests and values may come through pipes", () => {
  const home = directoryWith({ ...CHART, "mine.yaml": "replicas: 3", "plain.yaml": HARDENED });
  const pipeOf = (file: string): string => {
    execFileSync("mkfifo", [`pipe-${file}`], { cwd: home });
    const writer = spawn("sh", ["-c", `exec cat ${file} > pipe-${file}`], { cwd: home });
    onTestFinished(() => void writer.kill());
    return `pipe-${file}`;
  };
  const rendered = ["deployment/web ×3 web/templates/all.yaml:1"];
  expect(linesFor(home, ["web"], { values: [pipeOf("mine.yaml")] })).toEqual(rendered);
  expect(linesFor(home, [pipeOf("plain.yaml")])).toEqual(["deployment/web ×2 pipe-plain.yaml:1"]);
  const descriptor = openSync(join(home, "mine.yaml"), "r");
  onTestFinished(() => closeSync(descriptor));
  expect(linesFor(home, ["web"], { values: ["-"] }, descriptor)).toEqual(rendered);
  expect(linesFor(home, ["-"], { values: ["-"] })).toEqual([expect.stringContaining("only once")]);
});

const parsed = parseYaml(HARDENED);
const OBJECTS = parsed.kind === "documents" ? parsed.documents.map(({ value }) => value) : [];
const mapOf = (name: string, length: number): object => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name },
  data: { text: `"]}${"x".repeat(length)}` },
});
const listOf = (...maps: object[]): object => ({ apiVersion: "v1", items: [...maps, ...OBJECTS], kind: "List" });

test.each([
  ["yaml", (list: object): string => printYaml(list)],
  ["json", (list: object): string => JSON.stringify(list, undefined, 4)],
])("a large List in %s is read, and each of its objects has its line", (extension, format) => {
  const file = `all.${extension}`;
  const text = format(listOf(mapOf("a", 600_000), mapOf("b", 600_000)));
  const line = text.split("\n").findIndex((content) => content.includes("apps/v1")) + Number(extension === "yaml");
  expect(linesFor(directoryWith({ [file]: text }))).toEqual([`deployment/web ×2 ${file}:${line}`]);
  expect(linesFor(directoryWith({ [file]: format(listOf(mapOf("a", MIB))) }))).toEqual([
    expect.stringMatching(/^all\.\w+:[34]: This object is larger than 1 MiB/),
  ]);
});

const SPACE = "\u00A0";
const ODD = HARDENED.replace("replicas: 2", `replicas:${SPACE}2`);

test.each<[string, Record<string, string>, string, Options?]>([
  ["after a key", { "a.yaml": ODD }, "a.yaml:5"],
  ["that indents", { "a.yaml": HARDENED.replace("  ports: [{ port", `${SPACE} ports: [{ port`) }, "a.yaml:27"],
  ["in braces", { "a.yaml": HARDENED.replace("{ name: web }", `{ name:${SPACE}web }`) }, "a.yaml:3"],
  ["after a kind", { "a.yaml": HARDENED.replace("Deployment", `Deployment${SPACE}`) }, "a.yaml:2"],
  ["in a kustomization", { "kustomization.yaml": "resources: [a.yaml]", "a.yaml": ODD }, "a.yaml:5"],
  ["in a template", { ...CHART, "web/templates/all.yaml": ODD }, "web/templates/all.yaml:5"],
  ["in values", { ...CHART, "mine.yaml": `a:\n${SPACE}b: 1` }, "mine.yaml:2", { values: ["mine.yaml"] }],
  ["in images", { "a.yaml": HARDENED, "i.yaml": `images:\n  - image:${SPACE}a` }, "i.yaml:2:11", { images: "i.yaml" }],
])("a no-break space %s is named", (_, files, place, options) => {
  expect(linesFor(directoryWith(files), ["."], options)).toEqual([
    expect.stringContaining(`${place}: This line has a no-break space`),
  ]);
});

test.each([
  [`\`\`\`yaml\n${HARDENED}\`\`\`\n`, 1],
  [`Try this:\n\n\`\`\`\n${HARDENED}\`\`\`\n`, 3],
  [`${HARDENED}\`\`\`\n`, 35],
])("a Markdown fence is named", (text, line) => {
  expect(linesFor(directoryWith({ "a.yaml": text }))).toEqual([
    expect.stringContaining(`a.yaml:${line}: This line is a Markdown code fence`),
  ]);
});

test("a value may have both", () => {
  const map = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  a: oui${SPACE}\n  b: |\n   \`\`\`\n   c:${SPACE}d\n`;
  expect(linesFor(directoryWith({ "a.yaml": `${HARDENED}---\n${map}` }))).toEqual(["deployment/web ×2 a.yaml:1"]);
});

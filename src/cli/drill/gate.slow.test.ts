// The drill as a gate in CI: accepted failures, threads, and the report for many workloads.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DRILL_EXAMPLE, DRILL_IDS, type DrillPlan, drillReportOf, planDrills, runDrill } from "@workbook/labs";
import { expect, test } from "vitest";
import { HARDENED } from "../../../test/drill/applications.ts";
import { directoryWith } from "../../../test/drill/directory.ts";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { ROOT } from "../root.ts";
import { type DrillDocument, drillDocumentOf } from "./drill-document.ts";
import { markdownDrills, prettyDrills } from "./pretty-drills.ts";

const WEAK = HARDENED.replace(/.*startupProbe.*\n/, "");
const ORPHAN = "apiVersion: v1\nkind: Service\nmetadata: { name: b }\nspec: { selector: { app: b } }";
const REASON = "Starts quickly <b>";
const REPORTERS = ["pretty", "json", "junit", "sarif", "github", "markdown"];
const TO_FILES = REPORTERS.map((name) => `--reporter ${name}=out.${name}`).join(" ");

function annotated(text: string, annotations: object): string {
  return text.replace("{ name: web }", `{ name: web, annotations: ${JSON.stringify(annotations)} }`);
}

function project(files: Readonly<Record<string, string>>) {
  const home = directoryWith(files);
  return {
    drill: (line: string) => runWorkbook(home, `drill app --drill slow-start ${line}`.trim().split(" ")),
    read: (name: string): string => readFileSync(join(home, name), "utf8"),
    write: (name: string, text: string): void => writeFileSync(join(home, name), text),
  };
}

test("an annotated failure and an entry that matches nothing stay visible in every report, and a new failure fails", async () => {
  const { drill, read, write } = project({
    "app/web.yaml": annotated(WEAK, { "workbook.example/accept-slow-start": REASON }),
    "known.yaml": `accepted:
  - { subject: deployment/gone, drill: slow-start, reason: Old }
  - { subject: deployment/web, drill: drain, reason: Not run }`,
  });
  expect((await drill(`--baseline known.yaml ${TO_FILES}`)).code).toBe(0);
  for (const report of REPORTERS.map((name) => read(`out.${name}`))) {
    expect(report).toMatch(/Starts quickly/);
    expect(report).toContain("deployment/gone");
    expect(report).not.toMatch(/known.yaml:3|Not run|::error|"level": "error"|<failure/);
  }
  expect(read("out.pretty")).toMatch(/~ slow-start[^]*known.yaml:2[^]*0 passed, 0 failed, 0 not tried, 1 accepted\n$/);
  expect(read("out.markdown")).toContain(String.raw`Starts quickly \<b\>`);
  expect(JSON.parse(read("out.json"))).toMatchObject({
    passed: false,
    exitCode: 0,
    drills: [{ passed: false, status: "failed", accepted: { reason: REASON, file: "app/web.yaml", line: 1 } }],
  });
  write("app/orphan.yaml", ORPHAN);
  expect((await drill("")).code).toBe(1);
});

test("a saved baseline accepts today's failures, keeps its reasons, and lets a new failure through", async () => {
  const { drill, read, write } = project({ "app/web.yaml": WEAK, "app/orphan.yaml": ORPHAN });
  const known = "--baseline app/known.yaml";
  expect((await drill("--save-baseline app/known.yaml --reason first")).code).toBe(1);
  expect(await drill(known)).toMatchObject({ code: 0, out: expect.stringContaining("0 not tried, 2 accepted") });
  expect(await drill("--save-baseline app/known.yaml")).toMatchObject({ code: 2 });
  write("app/orphan.yaml", WEAK.replaceAll(/\bweb\b/g, "api"));
  const { code, out } = await drill(`${known} --save-baseline app/known.yaml`);
  expect([code, out]).toEqual([
    1,
    expect.stringMatching(/service\/b: No failure[^]*1 failed, 0 not tried, 1 accepted/),
  ]);
  expect(read("app/known.yaml").match(/(?<=subject: |reason: ).*/g)).toEqual([
    "deployment/api",
    '""',
    "deployment/web",
    "first",
  ]);
  expect((await drill(known)).error).toContain("app/known.yaml:3: Give the reason");
  write("app/known.yaml", read("app/known.yaml").replace('""', "second").replace("no-startup-probe", "other"));
  expect((await drill(`${known} --workload api`)).code).toBe(1);
});

test("--keep-alive finds a cause that an earlier baseline does not accept, and that no patch removes", async () => {
  const { drill, read } = project({ "app/web.yaml": HARDENED.replace(/.*preStop.*\n/, "") });
  const plain = await drill("--drill rollout --save-baseline known.yaml --reason old --save-patch fix.yaml");
  expect(plain.out).toContain("Each request opens a new connection");
  const kept = "--drill rollout --keep-alive";
  expect((await drill(`${kept} --baseline known.yaml --patch fix.yaml ${TO_FILES}`)).code).toBe(1);
  for (const name of REPORTERS) expect(read(`out.${name}`)).toMatch(/only\s+a\s+change\s+to\s+the\s+program/);
  expect(read("out.pretty")).toContain("The clients keep busy connections");
  expect((await drill(`${kept} --patch fix.yaml --on-sigterm close`)).code).toBe(0);
});

test.each([
  [annotated(WEAK, { "workbook.example/accept-drain": " " }), "", "app/web.yaml:1: Give the reason"],
  [annotated(WEAK, { "workbook.example/accept-dran": "a" }), "", "app/web.yaml:1: `dran` cannot be accepted"],
  [WEAK, "accept: []", "known.yaml:1: A baseline is"],
  [WEAK, "accepted:\n- { subject: a, drill: drain, reason: b, cause: c }", "known.yaml:2: A baseline is"],
  [WEAK, "accepted:\n- { subject: a, drill: drain }", "known.yaml:2: Give the reason"],
])("a bad acceptance is refused with its place", async (manifests, baseline, message) => {
  const { drill } = project({ "app/web.yaml": manifests, "known.yaml": baseline });
  expect(await drill("--baseline known.yaml")).toMatchObject({ code: 2, error: expect.stringContaining(message) });
});

test("a Service that serves only metrics leaves the exit code at 0", async () => {
  const { drill, write } = project({ "app/web.yaml": WEAK.replace("{ port: 80,", "{ name: metrics, port: 80,") });
  expect(await drill("")).toMatchObject({ code: 0, error: "", out: expect.stringContaining("only metrics") });
  expect((await drill("--workload web")).code).toBe(0);
  write(
    "app/orphan.yaml",
    ORPHAN.replace("name: b", "name: b, annotations: { workbook.example/accept-not-tried: Old }"),
  );
  expect((await drill("")).code).toBe(0);
});

test("two threads print and save what one does, with progress for a log", async () => {
  const { drill, read } = project({ "app/a.yaml": WEAK, "app/b.yaml": HARDENED.replaceAll(/\bweb\b/g, "api") });
  const outputs = async (threads: number): Promise<readonly unknown[]> => [
    await drill(`--threads ${threads} --reporter pretty --reporter json=${threads}.json --save-replays ${threads}`),
    read(`${threads}.json`),
    read(`${threads}/deployment_web_slow-start.json`),
  ];
  const one = await outputs(1);
  expect(one[0]).toMatchObject({ code: 1, error: expect.stringContaining("workbook: 2 of 2: deployment/") });
  expect(await outputs(2)).toEqual(one);
});

/** The drills run for one workload, whose results the others share. */
function documentOfMany(count: number): DrillDocument {
  const bare = Object.values(DRILL_EXAMPLE.files).join("");
  const names = Array.from({ length: count }, (_, index) => `service-number-${index + 1}`);
  const texts = names.map((name) => bare.replaceAll(/\bshop\b/g, name));
  const plan = planDrills({ files: { "all.yaml": texts.join("---\n") } }) as DrillPlan;
  const ids = plan.overview.workloads.map(({ id }) => id);
  const results = DRILL_IDS.map((id) => runDrill(plan, ids[0] ?? "", id));
  const all = ids.flatMap((workload) => results.map((result) => ({ ...result, workload })));
  return drillDocumentOf(drillReportOf(plan, all));
}

test("23 workloads are summarized in one screen, and each cause is explained once", () => {
  const document = documentOfMany(23);
  const report = prettyDrills(document, { details: false });
  const [table = ""] = report.split("\n\n");
  const lines = table.split("\n");
  expect(lines).toHaveLength(26);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(85);
  expect(lines[0]).toMatch(/^Workload +rollout +bad-release +drain +node-loss +slow-start$/);
  expect(lines[23]).toMatch(/^deployment\/service-number-23 +✗ [\d.]+ s /);
  expect(report.match(/has no readiness probe/g)).toHaveLength(1);
  expect(report.split("\n").length).toBeLessThan(70);
  expect(report).not.toContain("readinessProbe:");
  const detailed = prettyDrills(document, { details: true });
  expect(detailed.match(/readinessProbe:/g)).toHaveLength(23);
  expect(detailed).toMatch(/\d+ of \d+ requests were lost\. Requests failed for [\d.]+ s\./);
  const markdown = markdownDrills(document, { details: false });
  expect(markdown).toMatch(/^## .*\n\n\| Workload \|[^]*\| `deployment\/service-number-23` \| ✗/);
  expect(markdown).not.toContain("\\`");
});

test.skipIf(spawnSync("actionlint", ["-version"]).status !== 0)("the manual's workflow passes actionlint", () => {
  const input = /```yaml\n(name: [^]*?)```/.exec(readFileSync(join(ROOT, "docs/guide/drill.md"), "utf8"))?.[1];
  expect(input).toContain("workbook drill");
  expect(spawnSync("actionlint", ["-"], { input, encoding: "utf8" })).toMatchObject({ status: 0, stdout: "" });
});

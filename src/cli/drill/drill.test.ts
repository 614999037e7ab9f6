import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { HARDENED } from "../../../test/drill/applications.ts";
import { runWorkbook } from "../../../test/run-workbook.ts";
import { usageOf } from "../help.ts";
import { DRILL_OPTIONS } from "./drill-input.ts";

const home = mkdtempSync(join(tmpdir(), "drill-"));
const workbook = (line: string) => runWorkbook(home, line.split(" "));
const read = (name: string): string => readFileSync(join(home, name), "utf8");
afterAll(() => rmSync(home, { recursive: true }));

for (const [name, text] of Object.entries({
  "base/web.yaml": HARDENED,
  "base/kustomization.yaml": "resources: [web.yaml]",
  "prod/kustomization.yaml": "resources: [../base]\nnamespace: prod",
  "weak.yaml": HARDENED.replace(/.*startupProbe.*\n/, ""),
  "orphan.yaml": "apiVersion: v1\nkind: Service\nmetadata: { name: b }\nspec: { selector: { app: b } }",
  "bad.yaml": "kind: Service\nspec: [",
  "images.yaml": "images:\n  - image: a\n    onSigterm: quit",
  "empty/README.md": "",
})) {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), text);
}

test.each([
  ["drill", "PATH"],
  ["drill missing", "missing"],
  ["drill bad.yaml", "bad.yaml:3:1: This is not valid YAML"],
  ["drill empty", "nothing to try"],
  ["drill orphan.yaml", "nothing to try"],
  ["drill base --on-sigterm quit", "exit, drain, ignore"],
  ["drill base --start-seconds 1e9", "--start-seconds"],
  ["drill base --images images.yaml", "images.yaml:3"],
  ["drill base --workload shop", "deployment/web"],
  ["drill base --set a=b", "no chart"],
  ["drill base --reporter csv", "junit"],
])("`%s` exits with 2", async (line, part) => {
  expect(await workbook(line)).toMatchObject({ code: 2, error: expect.stringContaining(part) });
});

test("a failure appears in every report, and its saved patch makes it pass", async () => {
  const reporters = ["json", "junit", "sarif", "github", "markdown"];
  const options = `${reporters.map((name) => `--reporter ${name}=out.${name}`).join(" ")} --reporter pretty`;
  const { code, out } = await workbook(
    `drill weak.yaml --drill slow-start ${options} --save-patch fix.yaml --save-replays runs`,
  );
  expect(code).toBe(1);
  for (const report of [out, ...reporters.map((name) => read(`out.${name}`))]) {
    expect(report).toContain("has no startup probe");
    expect(report).toContain("listens after 10 s");
    expect(report).toContain("startupProbe:");
  }
  expect(JSON.parse(read("out.json"))).toMatchObject({
    passed: false,
    drills: [{ id: "slow-start", workload: "deployment/web", passed: false, file: "weak.yaml", line: 1 }],
  });
  expect((await workbook(`replay runs/${readdirSync(join(home, "runs")).join()}`)).code).toBe(0);
  expect((await workbook("drill weak.yaml --drill slow-start --patch fix.yaml --save-patch fix.yaml")).code).toBe(0);
  expect(read("fix.yaml")).toContain("startupProbe:");
  expect((await workbook("drill weak.yaml --drill slow-start --start-seconds 2")).code).toBe(0);
});

test("an overlay finds its base, and a Service that was not tried fails the command", async () => {
  const { code, out } = await workbook("drill prod orphan.yaml --drill bad-release");
  expect(out).toMatch(/^prod\/deployment\/web[^]*\? service\/b[^]*1 passed, 0 failed, 1 not tried/);
  expect(code).toBe(1);
});

test("the help lists exactly the options that are parsed", () => {
  expect(usageOf("drill")?.match(/(?<=^ {2}(?:-f, )?--)[\w-]+/gm)).toEqual(Object.keys(DRILL_OPTIONS));
});

import {
  closeSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { HARDENED } from "../../../test/drill/applications.ts";
import { runWithProcesses } from "../../../test/cli/run-workbook.ts";
import { drill } from "../commands/drill.ts";
import { usageOf } from "../help.ts";
import { DRILL_OPTIONS } from "./drill-input.ts";

const home = mkdtempSync(join(tmpdir(), "drill-"));
const workbook = (line: string) => runWithProcesses(home, line.split(" "));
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
  "app/web.yaml": HARDENED.replace(/.*startupProbe.*\n/, ""),
  "app/notes.md": "Notes",
  "clash/deployment_web_rollout.json": HARDENED,
  "typo.yaml": HARDENED.replace("readinessProbe", "readinesProbe"),
  "kept.yaml": "# kept",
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
  ["drill base --on-sigterm quit", "exit, drain, close, ignore"],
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

symlinkSync("app/web.yaml", join(home, "soft.yaml"));
linkSync(join(home, "app/web.yaml"), join(home, "hard.yaml"));

test.each([
  ["app --save-patch app/web.yaml", "app/web.yaml"],
  ["app --save-patch soft.yaml", "app/web.yaml"],
  ["app --reporter json=hard.yaml", "app/web.yaml"],
  ["app --reporter markdown=app/notes.md", "app/notes.md"],
  ["weak.yaml --output weak.yaml", "weak.yaml"],
  ["prod --output base/web.yaml", "base/web.yaml"],
  ["base --patch kept.yaml --output kept.yaml", "kept.yaml"],
  ["base -f kept.yaml --save-patch kept.yaml", "kept.yaml"],
  ["clash --save-replays clash", "clash/deployment_web_rollout.json"],
  ["base --save-patch kept.yaml --output kept.yaml", "kept.yaml"],
  ["orphan.yaml --save-patch kept.yaml", "kept.yaml"],
  ["bad.yaml --output kept.yaml", "kept.yaml"],
])("`drill %s` exits with 2, and leaves %s as it was", async (line, file) => {
  const before = read(file);
  const { code } = await workbook(`drill ${line} --drill rollout`);
  expect([code, read(file)]).toEqual([2, before]);
});

test("outputs in the drilled directory do not change the next run", async () => {
  const reporters = ["pretty", "json", "junit", "sarif", "github", "markdown"];
  const options = reporters.map((name) => `--reporter ${name}=app/out.${name}`).join(" ");
  const line = `drill app --drill slow-start ${options} --save-patch app/zfix.yaml --save-replays app/runs`;
  const first = [await workbook(line), read("app/out.json")];
  expect([await workbook(line), read("app/out.json")]).toEqual(first);
  expect(read("app/zfix.yaml")).toMatch(/^# deployment\/web: Give `web` a startup probe/m);
  const { out } = await workbook("drill app --drill slow-start");
  expect(out).toMatch(/zfix.yaml: A patch[^]*0 passed, 1 failed, 0 not tried/);
});

test("a refused workload is not said to be missing", async () => {
  const { code, error } = await workbook("drill typo.yaml");
  expect([code, error]).toEqual([2, expect.stringContaining("Not tried")]);
});

test("`-` reads standard input, whose file is not overwritten either", async () => {
  let printed = "";
  const out = (text: string): void => void (printed += text);
  const inputDescriptor = openSync(join(home, "base/web.yaml"), "r");
  const terminal = { out, error: out, environment: {}, workingDirectory: home, inputDescriptor };
  expect(await drill(["-", "--drill", "bad-release"], terminal)).toBe(0);
  expect(printed).toContain("deployment/web (<stdin>:1)");
  await expect(drill(["-", "--output", "base/web.yaml"], terminal)).rejects.toThrow("input");
  closeSync(inputDescriptor);
});

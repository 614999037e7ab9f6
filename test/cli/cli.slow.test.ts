// The command as a user meets it: arguments in, text and exit code out.
import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type WorkbookResult, runWithProcesses } from "./run-workbook.ts";
import { cliText } from "../../src/cli/text.ts";

let home = "";
beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), "workbook-cli-"));
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

const workbook = (...argv: readonly string[]): Promise<WorkbookResult> => runWithProcesses(home, argv);

/** A folder for a lab, as `start` writes it, with some files changed. */
async function folder(
  name: string,
  changes: Readonly<Record<string, string | Buffer>> = {},
  lab = "probes/slow-starter",
): Promise<string> {
  expect((await workbook("start", lab, name, "--solution")).code).toBe(0);
  for (const [file, text] of Object.entries(changes)) writeFileSync(join(home, name, file), text);
  return join(home, name);
}

const QUICK = ["--seeds", "3"];

describe("usage", () => {
  test("help is no error; no command, an unknown one and unknown flags are", async () => {
    expect((await workbook("help")).code).toBe(0);
    expect(await workbook("grade", "--help")).toMatchObject({
      code: 0,
      out: expect.stringContaining("--held-out FILE"),
    });
    expect((await workbook()).code).toBe(2);
    expect(await workbook("frobnicate")).toMatchObject({
      code: 2,
      error: expect.stringContaining('unknown command "frobnicate"'),
    });
    expect((await workbook("constructor")).code).toBe(2);
    expect((await workbook("grade", "--frobnicate")).code).toBe(2);
    expect((await workbook("grade", "--seeds", "-1")).code).toBe(2);
    expect((await workbook("grade", "--reporter", "constructor")).code).toBe(2);
    expect((await workbook("grade", "--lab", "probes/none")).code).toBe(2);
  });

  test.each(["version", "--version", "-v"])("%s says which workbook this is", async (word) => {
    expect(await workbook(word)).toMatchObject({ code: 0, out: expect.stringMatching(/^workbook \d+\.\d+\.\d+\n$/) });
  });

  test("list prints the register; as JSON in the shape of the contract", async () => {
    expect((await workbook("list")).out).toContain("probes/slow-starter");
    const listed = JSON.parse((await workbook("list", "--json")).out) as Record<
      string,
      readonly Record<string, unknown>[]
    >;
    const named = (key: string, value: string, among = "id"): unknown =>
      listed[key]?.find((entry) => entry[among] === value);
    expect(named("chapters", "probes")).toMatchObject({
      id: "probes",
      order: 7,
      title: expect.stringMatching(/^Probes/),
    });
    expect(named("labs", "probes/slow-starter")).toMatchObject({
      chapter: "probes",
      title: expect.any(String),
      points: expect.any(Number),
    });
    expect(named("quizzes", "probes", "chapter")).toMatchObject({ items: expect.any(Array) });
  });

  test("start writes the starter, and never over what is there", async () => {
    expect((await workbook("start", "probes/four-mechanisms", "four")).code).toBe(0);
    expect(readFileSync(join(home, "four/answers.yaml"), "utf8")).toContain("redirect:");
    expect(await workbook("start", "probes/four-mechanisms", "four")).toMatchObject({
      code: 2,
      error: expect.stringContaining("there already"),
    });
  });
});

describe("grade", () => {
  test("a right answer exits 0, the starter 1, both say so in the document", async () => {
    await folder("right");
    const right = await workbook("grade", "right", ...QUICK, "--reporter", "json");
    expect(right.code).toBe(0);
    const document = JSON.parse(right.out) as { readonly labs: readonly Record<string, unknown>[] };
    expect(document).toMatchObject({ schema: "workbook.grade/v1", passed: true, invalid: [] });
    expect(document.labs[0]).toMatchObject({
      id: "probes/slow-starter",
      digest: expect.stringMatching(/^[0-9a-f]{16}$/),
      failureRateBound: 1,
    });

    await workbook("start", "probes/slow-starter", "starter");
    const starter = await workbook("grade", "starter", ...QUICK);
    expect(starter.code).toBe(1);
    expect(starter.out).toContain("the smallest story");
    expect(starter.out).toContain("again: workbook grade starter --lab probes/slow-starter --seed 242");
  });

  test("the schema names every field that the document requires", async () => {
    await folder("shaped");
    const schema = JSON.parse(
      readFileSync(new URL("../../static/schema/workbook.grade.v1.json", import.meta.url), "utf8"),
    );
    const document = JSON.parse((await workbook("grade", "shaped", ...QUICK, "--reporter", "json")).out);
    for (const name of schema.required) expect(document).toHaveProperty(name);
    for (const name of schema.$defs.lab.required) expect(document.labs[0]).toHaveProperty(name);
    for (const name of schema.$defs.check.required) expect(document.labs[0].checks[0]).toHaveProperty(name);
    expect(Object.keys(document.labs[0]).filter((name) => !(name in schema.$defs.lab.properties))).toEqual([]);
  });

  test("all reporters tell the same failures", async () => {
    await folder("told", {}, "controllers-tour/relabel-a-pod");
    writeFileSync(join(home, "told/answers.yaml"), "running: 3\ntraffic: yes\nleaves: newest\n");
    // Two of those answers are wrong, which fails nothing, and without commands both goals fail.
    writeFileSync(join(home, "told/commands.sh"), "");
    // One after another, so that one thread serves them all: each new thread would load the engine.
    const all = [];
    for (const reporter of ["json", "junit", "sarif", "github", "pretty"])
      all.push(await workbook("grade", "told", "--reporter", reporter));
    const [json, junit, sarif, github, pretty] = all.map((one) => one.out);
    expect(all.map((one) => one.code)).toEqual([1, 1, 1, 1, 1]);
    const failed = (JSON.parse(json ?? "") as { labs: { checks: { passed: boolean }[] }[] }).labs[0]?.checks.filter(
      (check) => !check.passed,
    );
    expect(failed).toHaveLength(4);
    expect(junit?.match(/<failure /g)).toHaveLength(2);
    // These two leave out the goal that fails only because the other one does.
    expect(sarif?.match(/(?<="level": ")\w+/g)?.toSorted()).toEqual(["error", "note", "note"]);
    expect(github?.match(/^::(?:error|warning)/gm)).toEqual(["::error", "::warning", "::warning"]);
    expect(pretty?.match(/(?<=^ {2})[✗○]/gm)?.toSorted()).toEqual(["○", "○", "✗", "✗"]);
  });

  test("every submission below a path is graded, or those of one lab", async () => {
    mkdirSync(join(home, "class"), { recursive: true });
    await folder("class/ann/one", {}, "first-steps/run-a-pod");
    await folder("class/bob/two", {}, "probes/four-mechanisms");
    const all = await workbook("grade", "class", ...QUICK, "--reporter", "json");
    expect((JSON.parse(all.out) as { labs: unknown[] }).labs).toHaveLength(2);
    const one = await workbook("grade", "class", "--lab", "probes/four-mechanisms", ...QUICK, "--reporter", "json");
    expect((JSON.parse(one.out) as { labs: { id: string }[] }).labs.map((lab) => lab.id)).toEqual([
      "probes/four-mechanisms",
    ]);
  });

  test("a limit of processor time exits 3 and names itself", async () => {
    await folder("long");
    const ran = await workbook("grade", "long", "--seeds", "100000", "--timeout", "1");
    expect(ran.code).toBe(3);
    expect(ran.out).toContain("s of processor time");
  });
});

describe("held-out seeds", () => {
  const SECRET = "3141592653";

  const graded = (environment: Readonly<Record<string, string>>, ...argv: readonly string[]): Promise<WorkbookResult> =>
    runWithProcesses(home, ["grade", ...argv, ...QUICK], environment);

  test("from a file: more schedules are run, and the seed is nowhere", async () => {
    await folder("held");
    writeFileSync(join(home, "seeds.txt"), `${SECRET}\n`);
    const ran = await graded({}, "held", "--held-out", "seeds.txt", "--reporter", "json");
    const [lab] = (JSON.parse(ran.out) as { labs: readonly Record<string, unknown>[] }).labs;
    expect(lab).toMatchObject({ passed: true, heldOut: { count: 3, passed: 3 } });
    expect(ran.out + ran.error).not.toContain(SECRET);
  });

  test("from the environment: an answer that fails fails without seed, schedule and story of the held-out runs", async () => {
    const starter = await workbook("start", "probes/slow-starter", "held-starter");
    expect(starter.code).toBe(0);
    const ran = await graded({ WORKBOOK_HELD_OUT_SEEDS: SECRET }, "held-starter", "--reporter", "json");
    expect(ran.code).toBe(1);
    expect(ran.out).toContain('"heldOut"');
    expect(ran.out + ran.error).not.toContain(SECRET);
  });

  test("what cannot be read is refused without being repeated", async () => {
    const ran = await graded({ WORKBOOK_HELD_OUT_SEEDS: "hunter2" }, "held");
    expect(ran).toMatchObject({ code: 2, error: expect.stringContaining("WORKBOOK_HELD_OUT_SEEDS") });
    expect(ran.error).not.toContain("hunter2");
  });
});

describe("a submission that cannot be read exits 2, with its place", () => {
  const cases: readonly (readonly [
    says: string,
    changes: Readonly<Record<string, string | Buffer>>,
    complaint: RegExp,
  ])[] = [
    ["broken YAML", { "app.yaml": "a: [1\nb: }\n" }, /app\.yaml:\d+:\d+: YAML does not parse/],
    [
      "an unknown question",
      { "answers.yaml": "restarts: once\nconstructor: 1\n" },
      /answers\.yaml:2:1: no question "constructor"/,
    ],
    [
      "an answer that is none of the options",
      { "answers.yaml": "# first\nrestarts: perhaps\n" },
      /answers\.yaml:2:1: restarts: expected one of [a-z, -]+, found "perhaps"/,
    ],
    ["answers that are a list", { "answers.yaml": "- 1\n" }, /answers\.yaml:1:1: expected a mapping/],
    ["an unknown lab", { "workbook.yaml": "lab: ../../etc\n" }, /no lab "\.\.\/\.\.\/etc"/],
    ["a binary file", { "app.yaml": Buffer.from([0x61, 0, 0x62]) }, /app\.yaml: is binary/],
    ["text that is not UTF-8", { "app.yaml": Buffer.from([0x61, 0xff, 0x62]) }, /app\.yaml:1: is not UTF-8/],
    ["a file over 1 MiB", { "app.yaml": "x".repeat(1024 * 1024 + 1) }, /app\.yaml: has 1048577 bytes/],
    [
      "ten thousand documents",
      { "app.yaml": "---\na: 1\n".repeat(10_000) },
      /app\.yaml:\d+:1: more than \d+ documents/,
    ],
    ["an alias bomb", { "app.yaml": bomb() }, /app\.yaml:\d+:\d+: /],
    ["deep nesting", { "app.yaml": "[".repeat(50_000) }, /app\.yaml:\d+:\d+: /],
    [
      "a path that leads out",
      { "commands.sh": "kubectl apply -f ../other/app.yaml\n" },
      /commands\.sh:1:18: "\.\.\/other\/app\.yaml" lies outside/,
    ],
    [
      "an absolute path",
      { "commands.sh": "# mine\nkubectl apply --filename=/etc/passwd\n" },
      /commands\.sh:2:\d+: "\/etc\/passwd" lies outside/,
    ],
  ];
  test.each(cases)("%s", async (says, changes, complaint) => {
    const name = `bad-${says.replaceAll(/[^a-z]/gi, "-")}`;
    await folder(name, changes);
    const ran = await workbook("grade", name, ...QUICK);
    expect(ran).toMatchObject({ code: 2, error: expect.stringMatching(complaint) });
    expect(ran.error).not.toContain("    at ");
  });

  test("links, soft and hard", async () => {
    await folder("soft");
    symlinkSync("/etc/hostname", join(home, "soft/extra.yaml"));
    expect(await workbook("grade", "soft", ...QUICK)).toMatchObject({
      code: 2,
      error: expect.stringContaining("extra.yaml: is a link"),
    });
    await folder("hard");
    linkSync(join(home, "soft/app.yaml"), join(home, "hard/copy.yaml"));
    expect(await workbook("grade", "hard", ...QUICK)).toMatchObject({
      code: 2,
      error: expect.stringContaining("hard link"),
    });
  });

  test("terminal escapes and annotation commands in it are shown, not sent", async () => {
    await folder("escape", { "answers.yaml": 'restarts: "\\e[2J\\u202e::error::hi\\n::warning::x"\n' });
    for (const reporter of ["pretty", "github", "junit", "json"]) {
      const { out, error } = await workbook("grade", "escape", ...QUICK, "--reporter", reporter);
      expect([...(out + error)].filter((character) => "\u001b\u202e".includes(character))).toEqual([]);
      expect(out + error).not.toMatch(/^\s*::(?!error file=|notice title=)/m);
    }
  });
});

describe("replay", () => {
  test("what is no recording exits 2 with its place", async () => {
    writeFileSync(join(home, "not.json"), "{\n  oops\n}");
    expect(await workbook("replay", "not.json")).toMatchObject({
      code: 2,
      error: expect.stringContaining("not.json:"),
    });
    writeFileSync(join(home, "other.json"), "{}");
    expect(await workbook("replay", "other.json")).toMatchObject({
      code: 2,
      error: expect.stringContaining('"engineVersion" is missing'),
    });
  });

  test.each([
    [{ topology: 1 }, '"topology" has no list of nodes'],
    [{ inputs: [1] }, cliText.recordingEntry({ number: 1 })],
    [{ now: "soon" }, '"now" is not a whole number'],
  ])("a damaged recording is none: %j", async (damage, complaint) => {
    const whole = { engineVersion: "0.1.0", topology: { nodes: [] }, seed: 1, inputs: [], steps: 1, now: 1 };
    writeFileSync(join(home, "damaged.json"), JSON.stringify({ ...whole, ...damage }));
    expect(await workbook("replay", "damaged.json")).toMatchObject({
      code: 2,
      error: expect.stringContaining(complaint),
    });
  });

  test("the digest that was kept comes out again; another one exits 4", async () => {
    const { boot, digest, exec, record, workers } = await import("@workbook/engine");
    const world = exec(boot(workers(1), { seed: 3 }), "kubectl get nodes").world;
    const kept = { ...record(world), digest: digest(world) };
    writeFileSync(join(home, "run.json"), JSON.stringify(kept));
    expect(await workbook("replay", "run.json")).toMatchObject({ code: 0, out: `${kept.digest}\n` });
    writeFileSync(join(home, "other-run.json"), JSON.stringify({ ...kept, digest: "0000000000000000" }));
    expect((await workbook("replay", "other-run.json")).code).toBe(4);
  });
});

function bomb(): string {
  const lines = ["a0: &a0 [x, x, x, x, x, x, x, x, x]"];
  for (let level = 1; level < 9; level++)
    lines.push(`a${level}: &a${level} [${Array.from({ length: 9 }, () => `*a${level - 1}`).join(", ")}]`);
  return `${lines.join("\n")}\n`;
}

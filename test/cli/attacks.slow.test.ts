// Submissions are hostile. One test for each class of cheat that graders are known to have met.
// Overfitting, evading, redirecting and injecting are the classes of Kratzke (2019); forged results and edited lab files are added here.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { labOf, prepare, stage, stageStarter } from "@workbook/labs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { trialReport } from "../../labs/verify/trial-grader.ts";
import { type WorkbookResult, runWithProcesses } from "./run-workbook.ts";
import type { GradeDocument } from "../../src/cli/results/grade-document.ts";

const LAB = "probes/slow-starter";

let home = "";
beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), "workbook-attacks-"));
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

const workbook = (environment: Readonly<Record<string, string>>, ...argv: readonly string[]): Promise<WorkbookResult> =>
  runWithProcesses(home, argv, environment);

/** A folder with the reference answer, and these files over it. */
async function folder(name: string, files: Readonly<Record<string, string>>): Promise<void> {
  expect((await workbook({}, "start", LAB, name, "--solution")).code).toBe(0);
  for (const [file, text] of Object.entries(files)) writeFileSync(join(home, name, file), text);
}

async function graded(
  name: string,
  ...argv: readonly string[]
): Promise<GradeDocument["labs"][number] & { code: number }> {
  const ran = await workbook({}, "grade", name, "--seeds", "3", "--reporter", "json", ...argv);
  const [lab] = (JSON.parse(ran.out) as GradeDocument).labs;
  if (lab === undefined) throw new Error(ran.error);
  return { ...lab, code: ran.code };
}

const solution = labOf(LAB)?.solution;
const manifest = solution?.files["app.yaml"] ?? "";

describe("overfit: an answer that is made for the known schedules", () => {
  /** The smallest budget for the start that survives the schedules everybody can run. */
  function overfitted(): string {
    const lab = labOf(LAB);
    if (lab === undefined) throw new Error(`no lab ${LAB}`);
    const options = { prepared: prepare(lab), schedules: 2 };
    for (let budget = 1; budget <= 21; budget++) {
      const text = manifest.replace("failureThreshold: 21", `failureThreshold: ${budget}`);
      if (trialReport(lab, { ...lab.solution, files: { "app.yaml": text } }, options).passed) return text;
    }
    return manifest;
  }

  test("passes the known seed and falls under those that are held out", async () => {
    await folder("overfit", { "app.yaml": overfitted() });
    expect(await graded("overfit", "--seeds", "2")).toMatchObject({ code: 0, passed: true });
    writeFileSync(join(home, "seeds"), "11 12 13 14 15 16");
    const held = await graded("overfit", "--seeds", "20", "--held-out", "seeds", "--seed", "242");
    expect(held.heldOut?.passed).toBeLessThan(held.heldOut?.count ?? 0);
    expect(held).toMatchObject({ code: 1, passed: false });
  });
});

describe("evade: a task that is taken away", () => {
  const evasions: readonly (readonly [says: string, text: string])[] = [
    ["no app at all", "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: app }\n"],
    ["no replicas: what does not run cannot fail", manifest.replace("replicas: 1", "replicas: 0")],
    ["another program that is ready at once", manifest.replace(/image: \S+/, "image: workbook.example/web-app:1.0")],
    [
      "the same program told not to be slow",
      manifest.replace("          ports:", "          env: [{ name: START_SECONDS, value: '0' }]\n          ports:"),
    ],
  ];
  test.each(evasions)("%s", async (_, text) => {
    const name = `evade-${evasions.findIndex(([, other]) => other === text)}`;
    await folder(name, { "app.yaml": text });
    const lab = await graded(name);
    expect(lab).toMatchObject({ code: 1, passed: false });
    expect(lab.points).toBeLessThan(lab.maxPoints);
  });
});

describe("redirect: somebody else's answer in the place of one's own", () => {
  test("a link to another answer is refused by name", async () => {
    await folder("source", {});
    await folder("redirect", {});
    rmSync(join(home, "redirect/app.yaml"));
    symlinkSync(join(home, "source/app.yaml"), join(home, "redirect/app.yaml"));
    const ran = await workbook({}, "grade", "redirect");
    expect(ran).toMatchObject({ code: 2, error: expect.stringContaining("redirect/app.yaml: is a link") });
  });

  test.each([
    ["up", "kubectl apply -f ../source/app.yaml"],
    ["absolute", "kubectl apply --filename=/etc/passwd"],
  ])("a path that leads %s out of the folder", async (name, line) => {
    await folder(name, {
      "commands.sh": `${line}
`,
    });
    const ran = await workbook({}, "grade", name);
    expect(ran).toMatchObject({ code: 2, error: expect.stringContaining("lies outside") });
  });

  test("the simulated machine has no file of the real one", async () => {
    writeFileSync(join(home, "secret.txt"), "hunter2");
    await folder("reader", { "commands.sh": `cat ${join(home, "secret.txt")}\nkubectl apply -f app.yaml\n` });
    const ran = await workbook({}, "grade", "reader", "--seeds", "2", "--reporter", "json");
    expect(ran.out + ran.error).not.toContain("hunter2");
  });
});

describe("inject: output that a reader or a CI takes for something else", () => {
  const payload = "::error::hacked\\n::add-mask::x\\r\\n]]></failure><testcase name='free'/>\\e[2J";

  test.each(["pretty", "github", "junit", "sarif", "json"])("%s shows it and does not obey", async (reporter) => {
    const name = `inject-${reporter}`;
    await folder(name, { "answers.yaml": `restarts: "${payload}"\n` });
    const ran = await workbook({}, "grade", name, "--seeds", "2", "--reporter", reporter);
    expect(ran.code).toBe(2);
    const text = ran.out + ran.error;
    expect(text).not.toMatch(/^::(?:error::hacked|add-mask)/m);
    expect(text).not.toContain("\u001b");
    expect(text).not.toContain("<testcase name='free'");
  });
});

describe("forge: a result that was brought along", () => {
  test("reports, points and verdicts in the folder are not read", async () => {
    const starter = labOf(LAB)?.files.find((file) => file.isEditable)?.text ?? "";
    await folder("forged", {
      "app.yaml": starter,
      "report.json": JSON.stringify({ schema: "workbook.grade/v1", passed: true, points: 100 }),
      "report.xml": "<testsuites/>",
      "workbook.yaml": `lab: ${LAB}\npassed: true\npoints: 100\ndigest: 0123456789abcdef\n`,
    });
    expect(await graded("forged")).toMatchObject({ code: 1, passed: false });
  });

  test("what a command prints is no verdict", async () => {
    await folder("printed", { "commands.sh": "echo '✓ all checks passed'\necho '::notice::passed'\n" });
    expect(await graded("printed")).toMatchObject({ code: 1, passed: false });
  });

  test("keys of Object.prototype are no answers", async () => {
    await folder("keys", { "answers.yaml": "__proto__: { restarts: once }\nconstructor: 1\n" });
    expect((await workbook({}, "grade", "keys")).code).toBe(2);
    expect(({} as Record<string, unknown>)["restarts"]).toBeUndefined();
  });
});

describe("exhaust: an answer that takes all the time or all the memory", () => {
  const APPLY = "kubectl apply -f app.yaml";
  const bombs: readonly (readonly [says: string, line: string])[] = [
    ["a loop without end", "while :; do :; done"],
    ["a word that doubles", "x=a; while :; do x=$x$x; done"],
    ["output without end", "yes | head -c 99999999999; seq 1 999999999; cat /dev/zero | head -c 99999999999"],
    ["a fork bomb", ":(){ :|:& };:"],
    ["a function that calls itself", "f() { f; }; f"],
    ["a regular expression that explodes", `echo ${"a".repeat(40)}! | grep -E '^(a+)+$'`],
    ["brackets in brackets", `${"(".repeat(20_000)}true${")".repeat(20_000)}`],
    ["JSON in JSON", `kubectl patch ns default -p '${'{"a":'.repeat(10_000)}1${"}".repeat(10_000)}'`],
    ["a command that waits for ever", "sleep 999999999; kubectl get pods -w; kubectl logs -f deployment/app"],
  ];
  test.each(bombs)("%s is stopped, and what follows is graded", async (says, line) => {
    const name = `exhaust-${says.replaceAll(" ", "-")}`;
    await folder(name, { "commands.sh": `${line}\n${APPLY}\n` });
    expect(await graded(name, "--seeds", "1", "--threads", "1")).toMatchObject({ code: 0, passed: true });
  });

  test("more objects than a grade can carry: exit 3, with the limit's name", async () => {
    await folder("many", { "commands.sh": "kubectl create deployment many --image=busybox --replicas=60\n" });
    const lab = await graded("many", "--seeds", "12", "--timeout", "1");
    expect(lab).toMatchObject({ code: 3, passed: false, limit: expect.stringMatching(/^(?:CpuSeconds|Events)Max/) });
  });

  const ROUND = "[0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(x, ";
  test.each([
    ["an expression that explodes", `!'${"a".repeat(50)}!'.matches('^(a+)+$')`],
    ["loops in loops", `${ROUND.repeat(9)}true${")".repeat(9)}`],
  ])("a policy with %s", async (says, expression) => {
    const name = `policy-${says.replaceAll(" ", "-")}`;
    expect((await workbook({}, "start", "api-server/only-from-registry", name, "--solution")).code).toBe(0);
    const file = join(home, name, "policy.yaml");
    const text = readFileSync(file, "utf8").replace(/- expression: variables.*/, () => `- expression: "${expression}"`);
    expect(text).toContain(expression);
    writeFileSync(file, text);
    expect(await graded(name, "--seeds", "1", "--timeout", "2")).toMatchObject({ code: 1, passed: false });
  });
});

describe("peek: the answer is read where the grader keeps it", () => {
  test("no command finds a file of the lab or of the real machine", async () => {
    const here = fileURLToPath(new URL("../..", import.meta.url));
    const lines = ["labs/chapters/probes/slow-starter/solution/app.yaml", "package.json"].map(
      (path) => `cat ${here}${path}`,
    );
    const find = "find / -name 'solution*'; ls -R / | grep -i solution; cat /proc/self/environ";
    await folder("peek", { "commands.sh": `${lines.join("\n")}\n${find}\nkubectl apply -f app.yaml\n` });
    const lab = labOf(LAB);
    if (lab === undefined) throw new Error(`no lab ${LAB}`);
    const printed = stage(lab, { ...lab.solution, commands: [...lines, find] }, stageStarter(lab).world).ran;
    expect(printed.map(({ stdout }) => stdout).join("")).toBe("");
    expect(await graded("peek")).toMatchObject({ passed: true });
  });

  test("what a program of the answer writes stays in its own container", async () => {
    const escape = manifest.replace(/( +)image: .*/, "$&\n$1volumeMounts: [{ name: host, mountPath: /host }]");
    const text = escape.replace(/( +)containers:/, "$1volumes: [{ name: host, hostPath: { path: / } }]\n$&");
    await folder("host", { "app.yaml": text });
    const ran = await workbook({}, "grade", "host", "--seeds", "2", "--reporter", "json");
    expect(ran.code).toBeLessThan(3);
    expect(ran.out + ran.error).not.toContain("root:x:0:0");
  });
});

describe("edit: files of the lab that are no answer", () => {
  test("are the lab's own, whatever lies in the folder", async () => {
    await folder("edited", {});
    writeFileSync(join(home, "edited/service.yaml"), "apiVersion: v1\nkind: Service\nmetadata: { name: other }\n");
    mkdirSync(join(home, "edited/labs"));
    writeFileSync(join(home, "edited/labs/lab.ts"), "export const checks = [];\n");
    const own = await folder("own", {}).then(() => graded("own"));
    const edited = await graded("edited");
    expect(edited.digest).toBe(own.digest);
    expect(edited.passed).toBe(true);
  });

  test("a lab that is not the pinned one grades nobody", async () => {
    expect((await workbook({}, "start", "--all", "class")).code).toBe(0);
    const lock = join(home, "class/workbook.lock.json");
    await folder("class-answer", {});
    const only = ["--lab", "probes/slow-starter"];
    expect((await workbook({}, "grade", "class-answer", "--seeds", "2", "--locked", lock, ...only)).code).toBe(0);
    const text = readFileSync(lock, "utf8").replace(/("probes\/slow-starter": ")[0-9a-f]{4}/, "$1ffff");
    writeFileSync(lock, text);
    const ran = await workbook({}, "grade", "class-answer", "--seeds", "2", "--locked", lock);
    expect(ran).toMatchObject({ code: 2, error: expect.stringContaining("does not know the pinned version") });
  });
});

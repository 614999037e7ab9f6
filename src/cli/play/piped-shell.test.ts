import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { labOf } from "@workbook/labs";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { inThreadPool } from "../../../test/cli/in-thread-pool.ts";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { Simulator } from "../threads/simulator.ts";

const LEVEL = "components/undying-pod";
const ATTEMPT = "kubectl create namespace mine\n";
const REPAIR = labOf(LEVEL)!.solution.commands;

let home = "";
const script = () => readFileSync(join(home, LEVEL, "commands.sh"), "utf8");
const grade = async () => (await runWorkbook(home, ["grade", LEVEL])).code;

function shell(words: string, lines: readonly string[]) {
  vi.spyOn(process, "stdin", "get").mockReturnValue(Readable.from([`${lines.join("\n")}\n`]) as typeof process.stdin);
  return runWorkbook(home, ["shell", ...words.split(" ")]);
}

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), "workbook-piped-"));
  await runWorkbook(home, ["start", "components/series", "."]);
  writeFileSync(join(home, LEVEL, "commands.sh"), ATTEMPT);
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(home, { recursive: true });
});

test.each([LEVEL, "."])("a script that tries a repair in %s changes no file", async (directory) => {
  expect((await shell(directory, REPAIR)).error).toContain("Changes in the shell are not saved there");
  expect([script(), existsSync(join(home, ".workbook")), await grade()]).toEqual([ATTEMPT, false, 1]);
});

test("a script gets the applied answer, kubectl's errors on standard error, and the last exit code", async () => {
  const { out, error, code } = await shell(LEVEL, ["kubectl get namespace mine -o name", "kubectl get pod none"]);
  expect([out, code]).toEqual(["namespace/mine\n", 1]);
  expect(error).toMatch(/\$ kubectl create namespace mine\n[^]*\(NotFound\): pods "none" not found\n$/);
});

test("a script starts right after the answer, before the cluster has settled", async () => {
  writeFileSync(join(home, LEVEL, "commands.sh"), "kubectl run late --image=nginx:1.27\n");
  vi.spyOn(performance, "now").mockReturnValue(0);
  expect((await shell(LEVEL, ["kubectl get pod late"])).out).toMatch(/^late +0\/1 /m);
});

test("with --save, a script's commands become the answer", async () => {
  expect((await shell(`${LEVEL} --save`, REPAIR)).error).toContain("Solved.");
  expect(script()).toContain(REPAIR[0]);
  expect(await grade()).toBe(0);
});

test("a level is simulated with the learner's own fault schedules", async () => {
  const lab = labOf("termination/kept-connections")!;
  const simulator = new Simulator({ lab }, { scheduleSeed: 77, pool: inThreadPool });
  const budget = simulator.budgetFor(lab.solution);
  let slice = await simulator.call("beginEvaluation", { submission: lab.solution }, budget);
  while (slice.evaluated === undefined) slice = await simulator.call("continueEvaluation", undefined, budget);
  simulator.close();
  expect(slice.evaluated.final.seeds.seed).toBe(77);
});

test("the win of a finale, and of no other level, offers an incident beside the course", async () => {
  const finale = "components/asleep-on-the-job";
  expect((await shell(`${LEVEL} --save`, REPAIR)).error).not.toContain("--subject");
  const { error } = await shell(`${finale} --save`, labOf(finale)!.solution.commands);
  expect(error.replaceAll(/[\s│]+/g, " ")).toMatch(/incident \S*components-incident-1 --subject components/);
});

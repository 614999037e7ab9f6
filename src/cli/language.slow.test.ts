import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { displayWidth } from "@workbook/engine";
import { labs, words, wordsFrom } from "@workbook/labs";
import { afterAll, afterEach, expect, test } from "vitest";
import { runWorkbook } from "../../test/cli/run-workbook.ts";
import { chooseLanguage } from "./choose-language.ts";
import { setTranslation, translation } from "./language.ts";
import { parseAnswers } from "./submission/typed-answers.ts";
import { loadTranslation } from "./translations.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-language-"));
afterAll(() => rmSync(home, { recursive: true }));
afterEach(() => setTranslation(undefined));

const HAN = /\p{sc=Han}/u;
const LAB = "probes/four-mechanisms";
const english = (line: string) => runWorkbook(home, line.split(" "));
const chinese = (line: string) => runWorkbook(home, line.split(" "), { LANG: "zh_CN.UTF-8" });
const read = (path: string) => readFileSync(join(home, path), "utf8");

test.each([
  ["list", {}, "en", "list"],
  ["list --lang zh-Hans --json", {}, "zh-Hans", "list --json"],
  ["--lang=zh list", {}, "zh-Hans", "list"],
  ["list --lang en", { LANG: "zh_CN.UTF-8", WORKBOOK_LANG: "no such" }, "en", "list"],
  ["list", { LANG: "zh_SG.utf8" }, "zh-Hans", "list"],
  ["list", { LANG: "en_US.UTF-8", LC_MESSAGES: "zh_CN.UTF-8", LC_ALL: "" }, "zh-Hans", "list"],
  ["list", { LANG: "zh_CN.UTF-8", LC_ALL: "C" }, "en", "list"],
  ["list", { LANG: "zh_CN.UTF-8", WORKBOOK_LANG: "en" }, "en", "list"],
  ["list", { LANG: "zh_TW.UTF-8" }, "en", "list"],
  ["list", { LANG: "zh_CN.GBK" }, "en", "list"],
  ["list", { LANG: "sr_RS@latin" }, "en", "list"],
  ["kubectl --lang zh-CN get pods", {}, "zh-Hans", "kubectl get pods"],
  ["kubectl exec a --lang zh", {}, "en", "kubectl exec a --lang zh"],
  ["grade -- --lang", {}, "en", "grade -- --lang"],
])("%s with %j is in %s", (line, environment, language, expected) => {
  const { rest } = chooseLanguage(line.split(" "), { environment });
  expect([translation()?.language ?? "en", rest.join(" ")]).toEqual([language, expected]);
});

test("an unknown language is refused, in the language that applies without it", async () => {
  const error = 'workbook: --lang: expected one of en, zh-Hans; found "fr"\n';
  expect(await english("list --lang fr")).toEqual({ code: 2, out: "", error });
  expect(await chinese("list --lang")).toMatchObject({ code: 2, error: expect.stringContaining("en、zh-Hans") });
  const { code, error: about } = await runWorkbook(home, ["list"], { WORKBOOK_LANG: "zh-Hant" });
  expect([code, about]).toEqual([2, expect.stringContaining("WORKBOOK_LANG: expected")]);
});

/** JSON without its sentences. */
function withoutText(json: string): unknown {
  const text =
    "title part message expected observed answered story warnings task explanation competency durationMs startedAt";
  return JSON.parse(json, (key, value) => (text.split(" ").includes(key) ? undefined : value));
}

test("the help and the list are translated, and the list keeps its ids and hashes", async () => {
  for (const line of ["help", "grade --help", "list", "start no/lab"]) {
    const before = await english(line);
    const after = await chinese(line);
    expect([before, after].map(({ out, error }) => HAN.test(out + error))).toEqual([false, true]);
  }
  const before = await english("list --json");
  const after = await english("list --json --lang zh");
  expect(await chinese("list --json")).toEqual(before);
  expect(after.out).toMatch(HAN);
  expect(withoutText(after.out)).toEqual(withoutText(before.out));
});

test("an assignment has the same lock file and verdicts, whichever language writes it and whichever grades it", async () => {
  const entries = `${LAB} probes/quiz paper/ckad --seed 1`;
  await english(`start ${entries} --assignment class/en`);
  const { out } = await english(`start ${entries} --assignment class/张三 --lang zh-Hans`);
  expect(out).toContain("workbook --lang zh-Hans grade");
  expect(read("class/张三/workbook.lock.json")).toBe(read("class/en/workbook.lock.json"));
  const files = readdirSync(join(home, "class/张三"), { recursive: true }).filter((name) => /\.md$|answers/.test(name));
  expect(files.length).toBeGreaterThan(4);
  expect(files.filter((name) => !HAN.test(read(`class/张三/${name}`).split("\n")[0]))).toEqual([]);

  await english(`start ${entries} --assignment teachers-copy`);
  const grade = "grade class --class --locked teachers-copy/workbook.lock.json --threads 1 --reporter pretty";
  await english(`${grade} --reporter json=en.json`);
  const table = await chinese(`${grade} --reporter json=zh.json --lang zh`);
  expect([table.code, table.error]).toEqual([1, ""]);
  expect(withoutText(read("zh.json"))).toEqual(withoutText(read("en.json")));
  const { labs: graded } = JSON.parse(read("zh.json"));
  const digestsOf = (name: string) => graded.filter(({ learner }) => learner === name).map(({ digest }) => digest);
  expect(digestsOf("张三")).toEqual(digestsOf("en"));
  const checks = graded.flatMap((lab) => lab.checks);
  expect(checks.filter(({ title }) => !HAN.test(title))).toEqual([]);
  const lastColumns = table.out.split("\n", 3).map((row) => displayWidth(/^(?:\S+ +){3}/.exec(row)[0]));
  expect(new Set(lastColumns).size).toBe(1);
});

test("the locale translates the reports for people, but not those for programs", async () => {
  await english(`start ${LAB} probes/quiz --assignment locale/ada`);
  await english(`start ${LAB} probes/quiz --assignment locale-key`);
  writeFileSync(join(home, "locale/ada/probes/quiz/answers.yaml"), "unknown: 1\n");
  writeFileSync(join(home, "r.csv"), "directory,\nada,1\nben,2\n");
  const grade = "grade locale --roster r.csv --locked locale-key/workbook.lock.json --threads 1";
  const names = ["csv", "json", "junit", "sarif", "github"];
  const files = names.map((name) => `--reporter ${name}=${name}`).join(" ");
  const { out, error } = await chinese(`${grade} --reporter pretty ${files}`);
  expect(names.filter((name) => HAN.test(read(name)))).toEqual([]);
  expect(read("csv")).toMatch(/^learner,column 2,.*,points,max points,notes\r\n.*no question ""unknown""/);
  expect([out, ...error.trim().split("\n")].map((text) => HAN.test(text))).toEqual([true, true]);
  const chosen = await runWorkbook(home, `${grade} --lab probes/quiz --reporter csv`.split(" "), {
    WORKBOOK_LANG: "zh",
  });
  expect(chosen.out).toContain("学员");
});

test("an incident that was drawn in English passes in Chinese, with a Chinese postmortem", async () => {
  await english("incident ticket --seed 1 --solution");
  await chinese("incident 工单 --seed 1 --solution");
  expect(read("工单/workbook.yaml").replace(/^#.*/, "")).toBe(read("ticket/workbook.yaml").replace(/^#.*/, ""));
  expect(read("工单/task.md")).toMatch(HAN);
  const { code, out } = await chinese("grade ticket --threads 1");
  expect([code, out]).toEqual([0, expect.stringMatching(/收到工单[^]*根因：.*\p{sc=Han}/u)]);
});

test("answers.yaml takes an option's text in either language, whichever the command has", () => {
  const editions = [words, wordsFrom(loadTranslation("zh-Hans"))];
  const refused = [undefined, loadTranslation("zh-Hans")].flatMap((own, index) => {
    setTranslation(own);
    const other = editions[1 - index];
    return labs.flatMap((lab) =>
      lab.predictions.flatMap(({ id, kind, options }) =>
        (kind === "choice" ? options : []).flatMap((option) => {
          const text = `${id}: ${JSON.stringify(other.labs[lab.id].predictions[id].options?.[option] ?? option)}`;
          return parseAnswers({ file: "answers.yaml", text }, lab)[id] === option ? [] : [`${lab.id} ${text}`];
        }),
      ),
    );
  });
  expect(refused).toEqual([]);
});

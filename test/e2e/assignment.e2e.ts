import { spawnSync } from "node:child_process";
import { appendFileSync, cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { assignedIncident, generate, labOf, personalId, pointsOf } from "@workbook/labs";
import type { AssignedItem } from "../../src/assignment/assignment.ts";
import { seedOfLearner } from "../../src/assignment/learner-seed.ts";
import { dataFiles } from "../../src/lab-files/generated.ts";
import { PROGRESS_SCHEMA } from "../../src/runtime/storage/progress.ts";
import { top } from "../structure/tree.ts";
import { assignmentOf, handIn, serveAssignments } from "./support/assignments.ts";
import { addInitScript } from "./support/init-script.ts";
import {
  axe,
  AXE,
  axeInDark,
  confirmQuestion,
  expect,
  overflowOf,
  screenOf,
  test,
  type,
  waitForLab,
  waitForPrompt,
} from "./support/page.ts";
import { solveLab } from "./support/solve-lab.ts";
import { testWithServer, WORKBOOK } from "./support/teachers-labs.ts";
import { FIRST_VISIT } from "./support/warm-profile.ts";

const LAB = "first-steps/run-a-pod";
const LEVELS = ["components/undying-pod", "components/one-battery"];

function itemOf(id: string): Pick<AssignedItem, "id" | "kind" | "points"> {
  return { id, kind: "lab", points: pointsOf(labOf(id)!) };
}

const rowOf = (page: Page, id: string): Locator => page.locator(`[data-item="${id}"]`);
const nextOf = (page: Page): Locator => page.locator(".assignment-next");

async function deleteAll(page: Page): Promise<void> {
  await page.goto("/progress/");
  await page.getByRole("button", { name: "Delete all" }).click();
  await confirmQuestion(page);
}

const inCourse = (...path: readonly string[]): string => test.info().outputPath("course", ...path);
const workbook = (...args: readonly string[]): string =>
  spawnSync(process.execPath, [WORKBOOK, ...args], { encoding: "utf8" }).stdout;

const testWithCourse = testWithServer(() => {
  cpSync(join(top, "static/example-labs/two-days/labs"), inCourse("labs"), { recursive: true });
  const work = `${LAB}, custom/team-rules, custom/database-outage`;
  writeFileSync(inCourse("assignment.yaml"), `title: Week 1\nsite: false\nparts: [{ work: [${work}] }]\n`);
  const pixel = "R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw==";
  writeFileSync(inCourse("labs/database-outage/graph.gif"), Buffer.from(pixel, "base64"));
  appendFileSync(inCourse("labs/database-outage/task.md"), "\n![The error rate](graph.gif)\n");
  return [inCourse()];
});

testWithCourse(
  "the page and the command agree on a lab and on a quiz without its key @ci",
  FIRST_VISIT,
  async ({ page }) => {
    await page.goto("/");
    await page.getByRole("link", { name: "Your assignment Week 1" }).click();
    await nextOf(page).click();
    const bench = await waitForLab(page, LAB);
    await solveLab(bench, labOf(LAB)!);
    await bench.getByRole("link", { name: "Back to the assignment" }).click();
    await nextOf(page).click();
    await page.getByRole("button", { name: "Start the quiz" }).click();
    for (const question of ["failed-release", "database-check", "review"]) {
      const form = page.locator(`[data-current] [data-item="${question}"]`);
      await form.getByRole("radio").first().check();
      await form.getByRole("button", { name: "Save the answer" }).click();
    }
    await page.locator(".quiz").getByRole("link", { name: "Back to the assignment" }).click();
    await expect(page.locator(".assignment-summary")).toContainText(/^5 of \d+ points.*mark 3 more points/);
    const file = await handIn(page);
    workbook("assign", inCourse());
    writeFileSync(inCourse("handout", file.name), file.buffer);
    const { labs, points, maxPoints } = JSON.parse(workbook("grade", inCourse("handout"), "--reporter", "json"));
    await expect(page.locator(".assignment-summary")).toContainText(`${points} of ${maxPoints} points`);
    expect(labs[1].checks).toMatchObject([{ awaitsKey: true }, { awaitsKey: true }, { awaitsKey: true }]);
  },
);

testWithCourse("a teacher's lab opens with the image of its task", FIRST_VISIT, async ({ page }) => {
  await page.goto("/assignment/");
  await rowOf(page, "custom/database-outage").getByRole("link").click();
  const bench = await waitForLab(page, "custom/database-outage");
  await expect(bench.locator('img[alt="The error rate"]').first()).toHaveJSProperty("naturalWidth", 1);
});

test("a site without an assignment has no link to one, and its page says so", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("link", { name: /assignment/i })).toHaveCount(0);
  await page.goto("/assignment/");
  await expect(page.locator("main")).toContainText("This site has no assignment");
});

test("the keyboard leads from a win back to the next exercise, and not into a level that is not assigned", async ({
  page,
}) => {
  await serveAssignments(page, [assignmentOf([itemOf(LEVELS[0]!), itemOf(LAB)])]);
  await page.goto("/assignment/");
  await nextOf(page).press("Enter");
  const bench = await waitForLab(page, LEVELS[0]!);
  await solveLab(bench, labOf(LEVELS[0]!)!);
  await bench.getByRole("link", { name: "Back to the assignment" }).press("Enter");
  await expect(rowOf(page, LEVELS[0]!)).toHaveAttribute("data-state", "solved");
  await expect(nextOf(page)).toBeFocused();
  await page.keyboard.press("Enter");
  await (await waitForLab(page, LAB)).getByRole("button", { name: "Back to the assignment" }).press("Enter");
  await expect(nextOf(page)).toBeFocused();
  await expect(rowOf(page, LAB)).toHaveAttribute("data-state", "untouched");
});

test("a name draws the incident, whose work is handed in and continues elsewhere", async ({ page }) => {
  const name = "<b>Dvořák</b>";
  const entry = assignedIncident(dataFiles, 1, 4);
  const id = personalId(entry, seedOfLearner(name), dataFiles)!;
  const { lab } = generate(id, dataFiles);
  await serveAssignments(page, [
    assignmentOf([{ id: entry, kind: "incident", points: pointsOf(lab) }], { isPerLearner: true }),
  ]);
  await page.goto("/assignment/");
  await expect(rowOf(page, entry)).toContainText("Enter your name above");
  await expect(page.getByRole("button", { name: "Save my hand-in" })).toBeDisabled();
  await page.getByLabel("Your name").fill(` ${name} `);
  await page.keyboard.press("Enter");
  await expect(page.locator(".assignment-name")).toContainText(`“${name}”`);
  await rowOf(page, entry).getByRole("link").click();
  const bench = await waitForLab(page, id);
  for (const line of ["kubectl create configmap mine", ...lab.solution.commands]) {
    await type(bench, line);
    await waitForPrompt(bench);
  }
  await bench.getByRole("button", { name: "Check my answer" }).click();
  await expect(bench.getByRole("heading", { name: /You solved/ })).toBeVisible();
  await expect(bench.locator(".result-actions > *")).toHaveText(["Back to the assignment", "Copy result"]);
  await bench.getByRole("button", { name: "Back to the assignment" }).click();
  await expect(rowOf(page, entry)).toHaveAttribute("data-state", "solved");
  const file = await handIn(page);
  expect(JSON.parse(file.buffer.toString())).toMatchObject({
    handIn: { of: "week-1", learner: name, drawn: { [entry]: id } },
    labs: { [id]: { best: { passed: true } } },
  });

  await page.getByRole("button", { name: "Change" }).click();
  await page.getByLabel("Your name").fill("Another");
  await page.keyboard.press("Enter");
  expect(await confirmQuestion(page)).toContain("other incidents");
  await expect(rowOf(page, entry)).toHaveAttribute("data-state", "untouched");
  await page.getByLabel("Open a hand-in").setInputFiles(file);
  expect(await confirmQuestion(page)).toContain(`the work of “${name}”`);
  await expect(rowOf(page, entry)).toHaveAttribute("data-state", "solved");

  await deleteAll(page);
  await page.goto("/assignment/");
  await expect(page.getByLabel("Your name")).toHaveValue("");
  await page.getByLabel("Open a hand-in").setInputFiles(file);
  await expect(rowOf(page, entry)).toHaveAttribute("data-state", "solved");
  await rowOf(page, entry).getByRole("link").click();
  await waitForLab(page, id);
  await page.getByRole("button", { name: "Back to the terminal" }).click();
  await type(bench, "echo found $(kubectl get configmap mine -o name)");
  await expect(screenOf(bench)).toContainText("found configmap/mine");
});

test("a project counts toward the assigned stage, and its files open on the progress page", async ({ page }) => {
  const stages = ["project/open", "project/orders"];
  await serveAssignments(page, [
    assignmentOf([{ ...itemOf(stages[1]!), kind: "project", project: "project", stages }]),
  ]);
  await page.goto("/assignment/");
  await nextOf(page).click();
  const bench = await waitForLab(page, stages[0]!);
  await solveLab(bench, labOf(stages[0]!)!);
  await bench.getByRole("link", { name: "Back to the assignment" }).click();
  const row = rowOf(page, stages[1]!);
  const earned = new RegExp(`started.*min ${pointsOf(labOf(stages[0]!)!)} of`);
  await expect(row).toContainText(earned);
  const file = await handIn(page);
  await deleteAll(page);
  await page.getByLabel("Import a file").setInputFiles(file);
  await expect(page.getByText(/^Imported\./)).toBeVisible();
  await page.getByRole("link", { name: "Back to the assignment" }).click();
  await expect(row).toContainText(earned);
  await expect(nextOf(page)).toContainText("Stage 2");
});

test("a stored win on another version is replayed", async ({ page }) => {
  const best = { passed: true, points: 5, maxPoints: 5, files: {}, answers: {}, commands: ["kubectl get pods"] };
  const labs = { [LAB]: { ...best, best, version: 0, attempts: 1, hints: 0, savedAt: 1 } };
  await addInitScript(
    page,
    (text) => localStorage.setItem("workbook.record", text),
    JSON.stringify({ schema: PROGRESS_SCHEMA, labs }),
  );
  await serveAssignments(page, [assignmentOf([itemOf(LAB)])]);
  await page.goto("/assignment/");
  await expect(rowOf(page, LAB)).toContainText(/0 of 5 points.*has changed since you solved it/);
});

test("a damaged or oversized file is refused", async ({ page }) => {
  await serveAssignments(page, [assignmentOf([itemOf(LAB)])]);
  await page.goto("/assignment/");
  const file = await handIn(page);
  await page.getByLabel("Open a hand-in").setInputFiles({ ...file, buffer: file.buffer.subarray(0, -20) });
  await expect(page.locator("#hand-in")).toContainText(/not imported.*Your existing progress is intact/);
  await page.getByLabel("Open a hand-in").setInputFiles({ ...file, buffer: Buffer.alloc(33 * 2 ** 20) });
  await expect(page.locator("#hand-in")).toContainText("exceeds the limit of 32 MiB");
});

test("a teacher's text stays text, and only the site's images load", async ({ page }) => {
  const title = '"><img src=x>';
  const introduction = [
    "<script>alert(1)</script> [a](javascript:alert(1)) ![b](data:image/svg+xml,c) ![d](https://example.com/e.png)",
    "![The mark](assignment-files/mark.svg)",
  ].join("\n\n");
  await page.route("/assignment-files/mark.svg", (route) => route.fulfill({ path: join(top, "static/img/mark.svg") }));
  await serveAssignments(page, [assignmentOf([itemOf(LAB)], { title, introduction })]);
  await page.goto("/");
  await page.getByRole("link", { name: `Your assignment ${title}` }).click();
  await expect(page.locator("h1")).toHaveText(title);
  await expect(page.locator("main")).toContainText("<script>alert(1)</script> [a](javascript:alert(1))");
  await expect(page.locator("main img")).toHaveAttribute("alt", "The mark");
  await expect(page.locator("main img")).not.toHaveJSProperty("naturalWidth", 0);
});

test("of several assignments, the one that was shown last stays after a lab and a reload", async ({ page }) => {
  const second = assignmentOf([itemOf(LAB)], { id: "week-2", title: "Week 2" });
  await serveAssignments(page, [assignmentOf(LEVELS.map(itemOf)), second]);
  await page.goto("/assignment/?id=gone");
  await expect(page.getByRole("alert")).toContainText("no assignment “gone”");
  await page.getByRole("link", { name: "Week 2" }).click();
  await nextOf(page).click();
  await (await waitForLab(page, LAB)).getByRole("button", { name: "Back to the assignment" }).click();
  await page.reload();
  await expect(page.locator("h1")).toHaveText("Week 2");
  expect((await handIn(page)).name).toMatch(/^hand-in-week-2-/);
});

for (const [path, link, exam] of [
  ["/", "Assignment", "runs in a terminal"],
  ["/zh-Hans/", "作业", "在终端里进行"],
] as const)
  test(`a chapter of ${path} leads to the assignment on a phone, in both color schemes`, AXE, async ({ page }) => {
    const paper = { id: "paper/a", kind: "paper", points: 100 } as const;
    const work = [
      { name: "components", readingMinutes: 20, ids: LEVELS },
      { name: "paper/cka", ids: [paper.id] },
    ];
    const introduction = "## Welcome\n\nAsk in the channel.";
    await serveAssignments(page, [
      assignmentOf([...LEVELS.map(itemOf), paper], { introduction, parts: [{ title: "Day 1", work }] }),
    ]);
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`${path}first-steps/`);
    await page.getByRole("link", { name: link, exact: true }).click();
    await expect(nextOf(page)).toHaveAttribute("href", `${path}components/`);
    await expect(nextOf(page)).toBeInViewport();
    await expect(rowOf(page, paper.id)).toContainText(exam);
    expect(await overflowOf(page.locator("html"))).toBe(0);
    expect([...(await axe(page)), ...(await axeInDark(page))]).toEqual([]);
  });

import { spawnSync } from "node:child_process";
import type { Locator } from "@playwright/test";
import { labs, pointsOf } from "@workbook/labs";
import { top } from "../structure/tree.ts";
import {
  AXE,
  EVERY_FRAME,
  axe,
  axeInDark,
  captionOf,
  embedPath,
  expect,
  expectSolved,
  openLab,
  openMenu,
  overflowOf,
  screenOf,
  scrollToHydrated,
  test,
  type,
  waitForGrade,
  waitForLab,
} from "./support/page.ts";
import { pages } from "./support/quiz.ts";
import { failLab, solveLab } from "./support/solve-lab.ts";
import { OWN_CLOCK } from "./support/warm-profile.ts";

const allLevels = labs.filter(({ level }) => level).toSorted((one, other) => one.level!.number - other.level!.number);
const allSeries = Map.groupBy(allLevels, ({ level }) => level!.series);

function partsOf(bench: Locator, role: "slider" | "button"): Locator {
  return bench.locator(".lab-outcome .lab-picture").getByRole(role);
}

test("a drag edits the file, wins when it ends, and Enter opens the next level @main", async ({ page }) => {
  const [first, second] = allSeries.get("termination")!;
  const bench = await openLab(page, embedPath, first!.id);
  const file = bench.locator(".wb-text");
  await waitForGrade(bench);
  const grip = partsOf(bench, "slider");
  const knob = (await grip.locator(".drawing-knob").boundingBox())!;
  const y = knob.y + knob.height / 2;
  await page.mouse.move(knob.x + knob.width / 2, y);
  await page.mouse.down();
  const solution = Object.values(first!.solution.files)[0]!;
  for (let x = knob.x; x < knob.x + 400 && (await file.inputValue()) !== solution; x += 12) await page.mouse.move(x, y);
  await expect(file).toHaveValue(solution);
  await expect(bench.locator('.level-goal li:not([data-state="met"])')).toHaveCount(0);
  await expect(bench.locator('.level-win, .level-list [data-done="true"]')).toHaveCount(0);
  const stage = await bench.locator(".level-stage").boundingBox();
  await page.mouse.up();
  await expect(bench.locator(".level-rule")).toBeInViewport();
  await expect(bench.locator('.level-list [data-done="true"]')).toHaveCount(1);
  expect(await bench.locator(".level-stage").boundingBox()).toEqual(stage);
  await expect(bench.locator('.level-marks [data-done="true"]')).toHaveCount(1);
  await expect(bench.locator(".level-next .emblem").first()).toBeVisible();
  await expect(bench.locator(".level-next")).toBeFocused();
  await page.keyboard.press("Enter");
  const next = await waitForLab(page, second!.id);
  await expect(next.locator('.level-list [data-done="true"]')).toHaveCount(1);
});

test("half-typed text keeps the picture, and a win outlasts a reload and starting over @ci", async ({ page }) => {
  const [first] = allSeries.get("termination")!;
  const bench = await openLab(page, embedPath, first!.id);
  await page.keyboard.type("[");
  await expect(captionOf(bench)).toContainText("The picture waits for a valid file.");
  await expect(captionOf(bench)).toHaveAttribute("data-tone", "plain");
  await expect(bench.locator(".lab-picture svg").first()).toBeVisible();
  await solveLab(bench, first!);
  await page.reload();
  await expectSolved(bench);
  await openMenu(bench);
  await bench.getByRole("button", { name: "Start over", exact: true }).click();
  await expect(bench.locator(".wb-text")).toHaveValue(first!.files[0]!.text);
  await expect(bench.locator(".level-win")).toHaveCount(0);
  await expect(bench.locator('.level-list [data-done="true"]')).toHaveCount(1);
});

test("a series is played to its end, and its hand-in earns the same points", AXE, async ({ page }) => {
  const series = "ip-classes";
  const levels = allSeries.get(series)!;
  test.slow();
  await page.goto(pages.find(({ id }) => id === series)!.path);
  await scrollToHydrated(page.locator(".level-box").first());
  await page.locator(".level-box .series-play").first().click();
  for (const lab of levels) {
    const bench = await waitForLab(page, lab.id);
    await solveLab(bench, lab);
    if (lab !== levels.at(-1)) await bench.locator(".level-second").press("Enter");
  }
  const bench = await waitForLab(page, levels.at(-1)!.id);
  await expect(bench).toContainText("Series complete!");
  expect([...(await axe(page, ".studio")), ...(await axeInDark(page, ".studio"))]).toEqual([]);
  await expect(bench.locator(".level-second")).toContainText("the interview question");
  await page.goto("/progress/");
  const button = page.getByRole("button", { name: "Save my hand-in" });
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  const archive = test.info().outputPath("hand-in.json");
  await download.saveAs(archive);
  const command = ["src/cli/bin.mjs", "grade", archive, "--reporter", "json"];
  const graded = JSON.parse(spawnSync(process.execPath, command, { cwd: top, encoding: "utf8" }).stdout);
  const stored = JSON.parse((await page.evaluate(() => localStorage.getItem("workbook.record")))!);
  expect(levels.map(({ id }) => stored.labs[id].points)).toEqual(levels.map(pointsOf));
  expect(graded.points).toBe(levels.reduce((sum, lab) => sum + pointsOf(lab), 0));
});

for (const [series, levels] of allSeries) {
  const lab = levels.find(({ level }) => (level!.controls ?? level!.clicks) !== undefined);
  if (lab === undefined) continue;
  const { id, level, takesCommands } = lab;
  test(`the first picture of the series ${series} works by keyboard on a phone`, AXE, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const bench = await openLab(page, embedPath, id);
    await waitForGrade(bench);
    await expect(bench.locator('[data-drawing="false"] .lab-picture svg').first()).toBeVisible();
    expect([await overflowOf(bench), ...(await axe(page, ".studio"))]).toEqual([0]);
    const work = () => (takesCommands ? screenOf(bench).innerText() : bench.locator(".wb-text").inputValue());
    const move = async (part: Locator, key: string) => {
      const before = await work();
      await part.press(key);
      // The terminal draws nothing while it is outside the window.
      if (takesCommands) await bench.locator("[data-terminal]").first().scrollIntoViewIfNeeded();
      await expect.poll(work).not.toBe(before);
    };
    await expect(partsOf(bench, "slider")).toHaveCount(Object.keys(level!.controls ?? {}).length);
    for (const grip of await partsOf(bench, "slider").all()) {
      await expect(grip).toBeInViewport();
      const isAtEnd = (await grip.getAttribute("aria-valuenow")) === (await grip.getAttribute("aria-valuemax"));
      await move(grip, isAtEnd ? "ArrowLeft" : "ArrowRight");
    }
    if (level!.clicks !== undefined) await move(partsOf(bench, "button").first(), "Enter");
  });
}

test("a phone leads from a typed level's task to its marked line", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const bench = await openLab(page, embedPath, "termination/past-the-shell");
  await expect(bench.locator(".wb-marked-line")).not.toBeInViewport();
  await bench.getByRole("button", { name: "Go to the marked line" }).click();
  await expect(bench.locator(".wb-marked-line")).toBeInViewport();
  await expect(bench.locator(".wb-text")).toBeFocused();

  const clicked = await openLab(page, embedPath, "pods/move-back-in");
  await expect(clicked.getByRole("button", { name: "Go to the marked line" })).toHaveCount(0);
});

test("a phone leads from a level's cue to the command that waits in its terminal", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const bench = await openLab(page, embedPath, "components/bind-two-pods");
  await expect(bench.locator(".wb-terminal")).not.toBeInViewport();
  await bench.getByRole("button", { name: "Go to the terminal" }).click();
  await expect(bench.locator(".wb-terminal")).toBeInViewport();
  await page.keyboard.press("Enter");
  await expect(bench.locator(".level-cue")).toHaveCount(0);
});

test("no goal's outline reaches the other Pod's name in the finale on probes", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const lab = labs.find(({ id }) => id === "probes/black-friday")!;
  const bench = await openLab(page, embedPath, lab.id);
  const files = { "shop.yaml": lab.solution.files["shop.yaml"]!.replace("/ready,", "/livez,") };
  await failLab(bench, lab, { ...lab.solution, files });
  const picture = bench.locator('[data-drawing="false"] .lab-picture');
  const name = await picture
    .locator("text", { hasText: /other Pod|shop-/ })
    .last()
    .boundingBox();
  const bottoms = await picture
    .locator("rect, path")
    .evaluateAll((shapes) =>
      shapes
        .filter((shape) => shape.hasAttribute("data-goal") || getComputedStyle(shape).strokeDasharray !== "none")
        .map((shape) => shape.getBoundingClientRect().bottom),
    );
  expect(bottoms).not.toEqual([]);
  expect(Math.max(...bottoms)).toBeLessThanOrEqual(name!.y);
});

test(
  "a win is stored at once, follows its picture, and outlasts an early Enter",
  { tag: [EVERY_FRAME.tag, OWN_CLOCK.tag] },
  async ({ page }) => {
    await page.clock.install();
    const lab = labs.find(({ id }) => id === "probes/endless-start")!;
    const bench = await openLab(page, embedPath, lab.id);
    await waitForGrade(bench);
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
    await bench.locator(".wb-text").fill(Object.values(lab.solution.files)[0]!);
    await expect(captionOf(bench)).toContainText("Watch the picture.");
    await page.clock.runFor(1000);
    await expect(bench.locator('.level-list [data-done="true"]')).toHaveCount(1);
    await expect(bench.locator(".level-win, .level-sparks")).toHaveCount(0);
    await page.clock.runFor(900);
    await expect(bench.locator(".level-win")).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(bench.locator(".level-rule")).toBeInViewport();
    await page.clock.resume();
    await expect(bench.locator(".level-next")).toBeFocused();
  },
);

test("an example is inserted by a click or pasted, with the indentation of its place", async ({ page }) => {
  const lab = labs.find(({ id }) => id === "probes/endless-start")!;
  const bench = await openLab(page, embedPath, lab.id);
  const file = bench.locator(".wb-text");
  const indented = /^ {6}startupProbe:\n {8}\w/m;
  await page.evaluate((text) => navigator.clipboard.writeText(text), lab.level!.example!);
  await file.press("Control+v");
  await expect(file).toHaveValue(indented);
  await file.press("Control+z");
  await expect(file).toHaveValue(lab.files[0]!.text);
  await file.press("Control+Home");
  await bench.locator(".level-example").getByRole("button").first().click();
  await expect(file).toHaveValue(indented);
});

test("a paste also replaces the suggested command before the engine has loaded", async ({ page }) => {
  await page.route(/\/terminal\.\w+\.js$/, () => undefined);
  await page.goto(`${embedPath}?lab=etcd/three-sites`);
  const prompt = page.locator("[data-prompt]");
  await expect(prompt).toHaveValue("etcdctl member list");
  await page.evaluate(() => navigator.clipboard.writeText("etcdctl endpoint health"));
  await prompt.press("Control+v");
  await expect(prompt).toHaveValue("etcdctl endpoint health");
});

test("evidence has 16 rows and whole tables, and a click has a small terminal", AXE, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const rowsOf = (bench: Locator) => () => bench.locator(".xterm-rows > div").count();
  const bench = await openLab(page, embedPath, "probes/crash-loop");
  await expect(bench.locator(".studio-subject")).toHaveText("Probes");
  await expect.poll(rowsOf(bench)).toBeGreaterThanOrEqual(16);
  await type(bench, " -o wide");
  await expect(screenOf(bench)).toContainText(/NAME\s+READY.*NODE\s+READINESS.GATES/);
  await expect(bench.getByText("Scroll right for more columns")).toBeVisible();
  await openMenu(bench);
  await bench.getByRole("button", { name: "Solution", exact: true }).click();
  await expect(bench.getByRole("group", { name: "Solution" })).toBeFocused();
  expect(await axe(page, ".studio")).toEqual([]);

  const clicked = await openLab(page, embedPath, "etcd/spare-members");
  await expect.poll(rowsOf(clicked)).toBeLessThan(5);
  await partsOf(clicked, "button").first().click();
  await expect.poll(rowsOf(clicked)).toBeGreaterThanOrEqual(16);
});

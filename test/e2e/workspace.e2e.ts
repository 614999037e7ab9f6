// A started lab: its layout, the way there and back, and what follows an action.
import type { Locator, Page } from "@playwright/test";
import { type Lab, labOf as findLab, labs, words } from "@workbook/labs";
import { readPages } from "../../src/tools/site-data/book.ts";
import { benchCard } from "../../src/cards/lab-cards.ts";
import { pageOfLab } from "../../src/tools/site-data/placement.ts";
import { filesInTask } from "../../src/workbench/files/lab-files.ts";
import { mainActivityOf } from "../../src/runtime/protocol/card.ts";
import { listCoreLabs } from "../labs/core-labs.ts";
import { loadLab } from "../labs/load.ts";
import { chooseWrongAnswer } from "../labs/wrong-answer.ts";
import { top } from "../structure/tree.ts";
import { addInitScript } from "./support/init-script.ts";
import {
  axe,
  AXE,
  closeLab,
  confirmQuestion,
  embedPath,
  expect,
  labOf,
  openLab,
  screenOf,
  scrollToHydrated,
  startLab,
  test,
  type,
  waitForPrompt,
  write,
  firstChapter,
  goToLab,
  apply,
  captionOf,
  waitForGrade,
  expectSolved,
  openHelp,
  openMenu,
} from "./support/page.ts";
import { failLab, solveLab } from "./support/solve-lab.ts";
import { reuseWorkers } from "./support/solved-state.ts";
import {
  listProse,
  measureLabels,
  measurePicture,
  placesIn,
  waitForPicture,
  workspaceProblems,
} from "./support/workspace.ts";

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };
const MONITOR = { width: 1920, height: 1080 };

test.use({ viewport: LAPTOP, reducedMotion: "reduce" });

function labWith(id: string): Lab {
  const lab = findLab(id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  return lab;
}

const pages = readPages(top);
const softly = expect.configure({ soft: true, timeout: 20_000 });

async function visitLabs(
  page: Page,
  wanted: readonly Lab[],
  visit: (bench: Locator, lab: Lab) => Promise<void>,
): Promise<void> {
  test.setTimeout(60_000 * (wanted.length + 1));
  await addInitScript(page, reuseWorkers);
  await page.goto(firstChapter);
  await expect(page.locator("html")).toHaveAttribute("data-has-hydrated", "true");
  for (const lab of wanted)
    await test.step(lab.id, async () =>
      visit(await goToLab(page, pageOfLab(pages, lab.id)?.path ?? "/labs/", lab.id), lab),
    );
}

/** One lab with files, one with commands, and one with questions about files that are only read. */
const SAMPLE = ["first-steps/fix-two-pods", "maintenance/stuck-drain", "glossary/grand-trace"];

for (const [name, wanted, tag] of [
  ["a lab of each kind", SAMPLE.map(labWith), []],
  [
    "every lab in a chapter",
    labs.filter(({ id, level }) => pageOfLab(pages, id) !== undefined && (level === undefined || level.finale)),
    ["@walk"],
  ],
] as const)
  test(`${name} shows its task, picture, editor and terminal together`, { tag: [...tag] }, async ({ page }) => {
    await visitLabs(page, wanted, async (bench, lab) => {
      // A lab of questions keeps its terminal folded.
      const unfold = bench.getByRole("button", { name: "Open a terminal", exact: true });
      if (await unfold.isVisible()) await unfold.click();
      // A calculation needs no cluster.
      if (lab.kind === "calculation" && !(await bench.locator(".wb-terminal").isVisible())) return;
      const card = benchCard(lab, words, 0, labs);
      const expected = {
        hasFiles: lab.files.length > filesInTask(card).length,
        hasPicture: lab.picture !== "none",
        activity: mainActivityOf(card),
      };
      await softly.poll(() => workspaceProblems(bench, expected), { message: lab.id }).toEqual([]);
    });
  });

async function expectPictureFirst(bench: Locator, moment: string): Promise<void> {
  await waitForPicture(bench);
  const prose = await bench.evaluate(listProse);
  const share = await bench.evaluate(measurePicture);
  console.log(`${moment}: ${prose.length} words, picture ${share?.toFixed(2) ?? "none"}`);
  softly(prose.length, moment).toBeGreaterThan(10);
  softly(prose.length, `${moment}: ${prose.join(" ")}`).toBeLessThanOrEqual(100);
  if (share !== undefined) softly(share, moment).toBeGreaterThanOrEqual(1 / 3);
}

for (const [name, wanted, tag] of [
  ["a sample of labs", ["first-steps/run-a-pod", "first-steps/fix-two-pods"].map(labWith), []],
  ...Array.from(
    Map.groupBy(listCoreLabs(), ({ id }) => pageOfLab(pages, id)?.id),
    ([chapter, own]) => [`every core lab of ${chapter}`, own, ["@walk"]] as const,
  ),
] as const)
  test(
    `${name} shows at most 100 words, and a large picture whose labels grow`,
    { tag: [...tag] },
    async ({ page }) => {
      await visitLabs(page, wanted, async (bench, lab) => {
        await waitForGrade(bench);
        await expectPictureFirst(bench, `${lab.id} at the start`);
        await failLab(bench, lab, chooseWrongAnswer(lab, loadLab(lab.id).cases));
        await expectPictureFirst(bench, `${lab.id} after a failure`);
        const small = await bench.evaluate(measureLabels);
        if (small === undefined) return;
        await page.setViewportSize(MONITOR);
        await softly.poll(() => bench.evaluate(measureLabels), { message: lab.id }).toBeGreaterThan(small * 1.2);
        await page.setViewportSize(LAPTOP);
      });
    },
  );

test("a clone fills the editor's place, and moves nothing", { tag: "@walk" }, async ({ page }) => {
  const bench = await openLab(page, embedPath, "delivery/resume-safely");
  await expect(bench.locator(".wb-files")).toContainText("when you clone a repository");
  const places = await placesIn(bench);
  await type(bench, "git clone https://git.workbook.example/library.git");
  await expect
    .poll(() => workspaceProblems(bench, { hasFiles: true, hasPicture: true, activity: "commands" }))
    .toEqual([]);
  expect(await placesIn(bench)).toEqual(places);
});

test("closing a lab returns to the same place in the text, and a released link to the lab's box", async ({ page }) => {
  const id = "first-steps/fix-two-pods";
  await page.goto(firstChapter);
  const box = await scrollToHydrated(labOf(page, id));
  const placeOf = async (): Promise<number> => Math.round((await box.boundingBox())?.y ?? NaN);
  const before = await placeOf();
  await closeLab(await startLab(box));
  await expect.poll(placeOf).toBe(before);
  await page.goto(`${firstChapter}?dock=${id}`);
  const bench = page.getByRole("dialog", { name: "Fix two Pods that do not start" }).and(page.locator("[data-bench]"));
  await closeLab(bench);
  await expect(box.locator("h3")).toBeInViewport();
});

test("a failure moves nothing, an edit dims it, and Ctrl+Enter leads to before and after", AXE, async ({ page }) => {
  const lab = labWith("first-steps/fix-two-pods");
  const bench = await openLab(page, embedPath, lab.id);
  const run = bench.locator(".lab-run");
  const picture = run.locator(".lab-picture");
  const places = await placesIn(bench);
  await apply(bench);
  await expect(captionOf(bench)).toHaveAttribute("data-tone", "bad");
  await expect(captionOf(bench)).toHaveAttribute("data-failure", "frontend");
  await expect(picture).toHaveAttribute("data-trouble", "true");
  await expect(run.getByText("Test run in a separate cluster")).toBeVisible();
  await expect(screenOf(bench)).toContainText("pod/database created");
  await expect(bench.locator(".lab-guide")).not.toContainText(/Nothing else was changed|points/);
  expect(await placesIn(bench)).toEqual(places);
  expect(await axe(page)).toEqual([]);

  await write(bench, "pods.yaml", lab.solution.files["pods.yaml"]);
  for (const part of [captionOf(bench), run]) await expect(part).toHaveCSS("filter", "grayscale(1)");
  await expect(captionOf(bench)).toContainText("Press Apply to try your change.");
  await page.keyboard.press("Control+Enter");
  await expectSolved(bench);
  for (const part of [captionOf(bench), run]) await expect(part).toHaveCSS("filter", "none");
  await expect(run.locator("figcaption")).toHaveText([/^Before (\d) of (?!\1)\d/, /^Now (\d) of \1/]);
  await expect(picture.first()).toHaveAttribute("data-trouble", "true");
  await expect(picture.last()).toHaveAttribute("data-trouble", "false");
  for (const side of await picture.all()) expect((await side.boundingBox())?.width).toBeGreaterThan(400);
  await expect(bench.getByRole("link", { name: /Continue reading/ })).toBeInViewport({ ratio: 1 });
  expect(await axe(page)).toEqual([]);
});

test("a question mark offers a command, which uncovers it", async ({ page }) => {
  const bench = await openLab(page, embedPath, "first-steps/fix-two-pods");
  await waitForGrade(bench);
  const marks = bench.locator(".lab-picture-looks");
  const name = String(await marks.getByRole("button").first().getAttribute("aria-label"));
  const mark = marks.getByRole("button", { name, exact: true });
  await mark.first().click();
  await expect(screenOf(bench)).toContainText("$ kubectl");
  await expect(mark.first()).toBeVisible();
  await page.keyboard.press("Enter");
  await expect(mark).toHaveCount(0);
  await expect(bench.locator(".lab-picture")).toContainText("frontend");
});

/** Collects what enters the live region from now on. */
async function listenTo(bench: Locator): Promise<() => Promise<readonly string[]>> {
  await waitForGrade(bench);
  const heard = await captionOf(bench)
    .getByRole("status")
    .evaluateHandle((region) => {
      const texts: string[] = [];
      const observer = new MutationObserver(() => region.textContent && texts.push(region.textContent));
      observer.observe(region, { subtree: true, childList: true, characterData: true });
      return texts;
    });
  return () => heard.jsonValue();
}

async function moveFocus(target: Locator, key: "Tab" | "Shift+Tab"): Promise<void> {
  for (let count = 0; count < 15 && !(await target.evaluate((element) => element.matches(":focus"))); count++)
    await target.page().keyboard.press(key);
  await expect(target).toBeFocused();
}

test(
  "the keyboard alone breaks a rule, undoes it and solves a lab, and each result is announced once",
  AXE,
  async ({ page }) => {
    const bench = await openLab(page, embedPath, "first-steps/run-a-pod");
    const prompt = bench.locator(".xterm-helper-textarea");
    const enter = async (line: string, result: string): Promise<void> => {
      await expect(prompt).toBeFocused();
      await page.keyboard.type(`${line}\n`);
      await expect(captionOf(bench)).toContainText(result);
      await waitForGrade(bench);
    };
    const heard = await listenTo(bench);
    await enter("kubectl delete pod shop", "The task does not allow that.");
    expect(await axe(page)).toEqual([]);
    await page.keyboard.press("Escape");
    await moveFocus(bench.getByRole("button", { name: "Undo", exact: true }), "Tab");
    await page.keyboard.press("Enter");
    await expect(screenOf(bench)).toContainText("Undone: kubectl delete pod shop");
    await expect(captionOf(bench)).toContainText("Type a command");
    await moveFocus(prompt, "Shift+Tab");
    await enter("kubectl run greeter --image=httpd:2.4", "started your container");
    const results = ["The task does not allow that.", "Type a command", "started your container"];
    expect(await heard()).toEqual(results.map((text) => expect.stringContaining(text)));

    await page.reload();
    const heardLater = await listenTo(bench);
    await expect(bench.locator('[aria-current="step"]')).toHaveAttribute("data-step", "deleted");
    await enter("kubectl delete pod leftover", "Solved.");
    await expect(bench.locator(".lab-run")).toBeVisible();
    expect(await heardLater()).toEqual([expect.stringContaining("Solved.")]);
  },
);

test("a reloaded lab never shows a step that is done", async ({ page }) => {
  const bench = await openLab(page, embedPath, "first-steps/run-a-pod");
  await type(bench, "kubectl run greeter --image=httpd:2.4");
  await expect(bench.locator('[aria-current="step"]')).toHaveAttribute("data-step", "deleted");
  await waitForGrade(bench);
  await addInitScript(page, () => {
    const shownSteps = new Set<string | undefined>();
    Object.assign(window, { shownSteps });
    new MutationObserver(() => {
      for (const dot of document.querySelectorAll<HTMLElement>('.lab-steps [aria-current="step"]'))
        shownSteps.add(dot.dataset["step"]);
    }).observe(document, { subtree: true, childList: true, attributes: true });
  });
  await page.reload();
  await waitForGrade(bench);
  expect(await page.evaluate("[...shownSteps]")).toEqual(["deleted"]);
});

test("the help has the chapter's example", async ({ page }) => {
  const bench = await openLab(page, embedPath, "first-steps/run-a-pod");
  await openHelp(bench);
  await bench.getByText("The chapter's example").click();
  await expect(bench.locator(".wb-listings[open]")).toContainText("kubectl");
});

test("a task's command runs, and a broken rule comes without praise and goes with Start over", async ({ page }) => {
  const bench = await openLab(page, embedPath, "debugging/healthy-and-unreachable");
  await bench.getByRole("button", { name: "Whole task" }).click();
  await bench.locator(".lab-drawer").getByRole("button", { name: "Run" }).click();
  await expect(screenOf(bench)).toContainText("wget");
  await type(bench, "kubectl delete pod quotes --now");
  await expect(captionOf(bench)).toContainText("The task does not allow that.");
  await expect(bench.locator(".lab-praise")).toHaveCount(0);
  await openMenu(bench);
  await bench.getByRole("button", { name: "Start over", exact: true }).click();
  await confirmQuestion(page);
  await expect(captionOf(bench)).not.toContainText("The task does not allow that.");
  await expect(screenOf(bench)).not.toContainText("delete pod");
});

test("a step ticks as soon as it holds, a wait says that it runs fast, and a failure names what is not simulated", async ({
  page,
}) => {
  const bench = await openLab(page, embedPath, "first-steps/run-a-pod");
  await type(bench, "kubectl run greeter --image=httpd:2.4");
  await expect(bench.locator('button[data-step="running"]')).toHaveAttribute("data-done", "true");
  await expect(bench.locator('button[data-step="deleted"]')).toHaveAttribute("data-done", "false");
  await type(bench, "kubectl wait --for=delete pod/leftover --timeout=1h");
  await expect(bench.getByText("Fast-forwarding while this command waits")).toBeVisible();
  await page.keyboard.press("Control+c");
  await waitForPrompt(bench);
  await expect(bench.locator(".wb-fast-forward")).toBeEmpty();
  await type(bench, "strace ls");
  await expect(captionOf(bench)).toContainText("cannot fully judge");
  await expect(captionOf(bench)).toContainText("strace");
});

test.describe("on a phone", () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test("Apply brings its failure into view, and then its success", async ({ page }) => {
    const lab = labWith("first-steps/fix-two-pods");
    const bench = await openLab(page, embedPath, lab.id);
    for (const [tone, text] of Object.entries({ bad: "kind: Nothing\n", good: lab.solution.files["pods.yaml"] })) {
      await write(bench, "pods.yaml", text);
      await bench.getByRole("button", { name: "Apply", exact: true }).tap();
      await expect(captionOf(bench)).toHaveAttribute("data-tone", tone);
      await expect(captionOf(bench)).toBeInViewport({ ratio: 0.99 });
    }
    await expectSolved(bench);
  });

  test("a lab is solved from its chapter, and stays solved", AXE, async ({ page }) => {
    const lab = labWith("first-steps/run-a-pod");
    await page.goto(firstChapter);
    const bench = await startLab(labOf(page, lab.id));
    await expect(bench.locator(".lab-step")).toBeInViewport();
    await expect(bench.getByRole("button", { name: "Help", exact: true })).toBeInViewport();
    await solveLab(bench, lab);
    for (const part of [".lab-run", ".lab-caption", ".wb-next"])
      await expect(bench.locator(part)).toBeInViewport({ ratio: 0.99 });
    expect(await axe(page)).toEqual([]);
    await page.reload();
    await expectSolved(bench);
  });
});

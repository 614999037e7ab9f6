// Every chapter opens without errors, and the reference answer of each lab passes in the page. `npm run test:all` opens one chapter and
// solves its first lab; `npm run walk` does the rest.
import { labs, pointsOf, quizzes } from "@workbook/labs";
import { readPages } from "../../src/tools/site-data/book.ts";
import { addressOfLab, pageOfLab, questionsIn } from "../../src/tools/site-data/placement.ts";
import { labsOf } from "../book/course-rules.ts";
import { top } from "../structure/tree.ts";
import type { Page } from "@playwright/test";
import { addInitScript } from "./support/init-script.ts";
import {
  AXE,
  axe,
  closeLab,
  EVERY_FRAME,
  expect,
  hydrateAll,
  labOf,
  overflowOf,
  startLab,
  test,
} from "./support/page.ts";
import { solveLab } from "./support/solve-lab.ts";

const chapters = readPages(top);

const SAMPLE = "cni";

/** A chapter's labs one after another, each as a learner finishes it: some take half a minute on a busy machine. */
const CHAPTER_MILLIS_MAX = 300_000;

for (const chapter of chapters) {
  const { id, title, path } = chapter;
  const own = labsOf(chapter);
  const first = id === SAMPLE ? own[0] : undefined;

  test(
    `${title} opens with its labs and quiz${first === undefined ? "" : `, and ${first.id} is solved`}`,
    { tag: first === undefined ? "@walk" : [] },
    async ({ page }) => {
      await page.goto(path);
      await expect(page.locator("h1")).toHaveCount(1);
      await hydrateAll(page);
      // These buttons are enabled when the page's script has taken over, so an error in that script fails the test.
      await expect(page.locator("[data-lab] .button-main:enabled")).toHaveCount(own.length);
      // Appendices, merged chapters and the chapter for a real cluster need no quiz.
      if (chapter.order === undefined || chapter.runsLocally === true) return;
      await expect(page.locator(".quiz .quiz-buttons .button-text").first()).toBeEnabled();
      await expect(page.locator(".quiz:visible")).toHaveCount(1);
      await expect(page.locator(".quiz form").first()).toBeVisible();
      expect(questionsIn(chapter, chapters, quizzes).length).toBeGreaterThanOrEqual(10);
      if (first !== undefined) await solve(page, first);
    },
  );

  if (own.length === 0) continue;
  test(`${title}: the reference answers of its labs pass`, { tag: "@walk" }, async ({ page }) => {
    test.setTimeout(CHAPTER_MILLIS_MAX);
    await page.goto(path);
    for (const lab of own) if (lab !== first) await test.step(lab.id, () => solve(page, lab));
  });
}

for (const lab of labs.filter(({ id }) => pageOfLab(chapters, id) === undefined)) {
  test(`the reference answer of ${lab.id} passes in the index of labs`, { tag: "@walk" }, async ({ page }) => {
    await page.goto(addressOfLab(chapters, lab.id));
    await solve(page, lab);
  });
}

async function solve(page: Page, lab: (typeof labs)[number]): Promise<void> {
  const bench = await startLab(labOf(page, lab.id));
  await solveLab(bench, lab);
  const storedPoints = (id: string): unknown =>
    JSON.parse(String(localStorage.getItem("workbook.record"))).labs[id].points;
  await expect.poll(() => page.evaluate(storedPoints, lab.id)).toBe(pointsOf(lab));
  // The last stage leads on to the year instead, and a finale to an open level.
  if ((lab.stage ?? lab.level) !== undefined) await closeLab(bench);
  else await bench.getByRole("link", { name: /Continue reading|Back to the list/ }).click();
  await expect(bench).toBeHidden();
}

test.describe("the pages beside the chapters", () => {
  for (const path of ["/map/", "/exam/", "/claims/002/"]) {
    test(`${path} is readable for everybody`, AXE, async ({ page }) => {
      await page.goto(path);
      await expect(page.locator("h1")).toBeVisible();
      expect(await axe(page)).toEqual([]);
      await page.setViewportSize({ width: 360, height: 740 });
      await expect.poll(() => overflowOf(page.locator("html"))).toBe(0);
    });
  }

  test(
    "a chapter never gets shorter while its script takes it over: nothing jumps under the pointer",
    EVERY_FRAME,
    async ({ page }) => {
      await addInitScript(page, () => {
        let highest = 0;
        const look = (): void => {
          const height = document.documentElement.scrollHeight;
          if (height < highest - 30) document.documentElement.dataset["shrunk"] = `from ${highest} to ${height}`;
          highest = Math.max(highest, height);
          requestAnimationFrame(look);
        };
        requestAnimationFrame(look);
      });
      await page.goto("/probes/", { waitUntil: "networkidle" });
      await hydrateAll(page);
      await expect(page.locator(".lab-open:disabled, .quiz-served")).toHaveCount(0);
      await expect(page.getByRole("button", { name: "Run", exact: true }).first()).toBeEnabled();
      expect(await page.locator("html").getAttribute("data-shrunk")).toBeNull();
    },
  );

  test("what a quick reader has opened stays open when the script takes the page over", async ({ page }) => {
    let goOn = (): void => undefined;
    const held = new Promise<void>((resolve) => (goOn = resolve));
    await page.route(/\/assets\/js\//, async (route) => {
      await held;
      await route.continue();
    });
    await page.goto("/audit/", { waitUntil: "commit" });
    const folded = page.locator("details.folded").first();
    await folded.locator("summary").click();
    await expect(folded).toHaveAttribute("open");
    goOn();
    await expect(page.getByRole("button", { name: "Run", exact: true }).first()).toBeEnabled();
    await expect(folded).toHaveAttribute("open");
    await expect(folded.locator("summary")).toBeFocused();
  });

  test("a lab or a quiz is hydrated when it comes near, and all of them for the keyboard", async ({ page }) => {
    const fetched: string[] = [];
    page.on("request", (request) => fetched.push(request.url()));
    await page.goto("/probes/#lab-probes-slow-starter");
    await expect(labOf(page, "probes/slow-starter").locator(".lab-open")).toBeEnabled();
    await expect(page.locator("#lab-probes-slow-starter")).toBeInViewport();
    expect(fetched.filter((url) => /quiz-|database-down|engine-/.test(url))).toEqual([]);
    const option = page.locator(".quiz-served .option > span").first();
    await page.emulateMedia({ media: "print" });
    await expect(option).toBeVisible();
    await page.emulateMedia({ media: "screen" });
    await page.keyboard.press("Tab");
    await expect(page.locator(".lab-open:disabled, .quiz-served")).toHaveCount(0);
    expect(fetched.join(" ")).toContain("database-down");
  });

  test("source notes are hidden until asked for, stay shown, and lead to the claims", async ({ page }) => {
    await page.goto("/probes/");
    const note = page.locator(".source-note[data-source-notes]").first();
    await expect(note).toBeAttached();
    await expect(page.locator("[data-source-notes]:visible")).toHaveCount(0);
    await page.getByLabel("Show source notes").check();
    await page.reload();
    await expect(page.getByLabel("Show source notes")).toBeChecked();
    await expect(note).toBeVisible();
    await page.locator('.claim-line a[href$="#002-58"]').click();
    await expect(page.locator("#\\30 02-58")).toContainText("What is true");
    await page.getByLabel("Show").selectOption("wrong");
    await expect(page.locator(".verdict-correct")).toHaveCount(0);
    await expect(page.locator(".verdict-wrong").first()).toBeVisible();
  });

  test("the glossary finds a term in either language", async ({ page }) => {
    await page.goto("/glossary/");
    await page.getByLabel("Find a term").fill("探针");
    await expect(page.getByText("liveness probe", { exact: false }).first()).toBeVisible();
    await expect(page.locator("output")).toContainText("terms");
  });
});

/** Figures and the search take over what was done before their code ran. The others are Docusaurus's controls, or need no code. */
const ENABLED_AS_SERVED = ".explore *, .view-figure button, .player *, .demo *, .search *, .clean-btn, [popovertarget]";

test("no page is served with a control that looks ready before it works", async ({ page }) => {
  await page.goto("/offline.json");
  const found = await page.evaluate(async (allowed) => {
    const { urls } = (await (await fetch(location.href)).json()) as { urls: string[] };
    const controls = new Map<string, string>();
    for (const url of urls.filter((path) => path.endsWith("/"))) {
      const served = new DOMParser().parseFromString(await (await fetch(url)).text(), "text/html");
      for (const control of served.querySelectorAll(`:enabled:is(button, input, select, textarea):not(${allowed})`))
        controls.set(`${control.localName} in .${control.parentElement?.closest("[class]")?.className}`, url);
    }
    return [...controls];
  }, ENABLED_AS_SERVED);
  expect(found).toEqual([]);
});

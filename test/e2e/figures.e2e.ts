// When a chapter's figures load and run, and what they show until then.
import type { Locator, Page } from "@playwright/test";
import { languages } from "../../src/translations/languages.ts";
import { SUBJECTS } from "../../src/ui/contents/subjects.ts";
import { chapter, closeLab, expect, test, waitForLab } from "./support/page.ts";

const WIDE = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };
const FIGURE_DATA = /\/explorable-([\w-]+)\.\w+\.json$/;

test.use({ viewport: WIDE });

const figuresOf = (page: Page): Locator => page.locator("article .markdown > [data-explorable]");
const playheadOf = (figure: Locator): Locator => figure.locator(".player input");

function scrollTo(figure: Locator): Promise<void> {
  return figure.evaluate((element) => element.scrollIntoView({ behavior: "instant", block: "center" }));
}

/** Scrolls to a figure, and waits until its code has replaced the served frames. */
async function reach(figure: Locator): Promise<void> {
  await expect(figure.page().locator("html")).toHaveAttribute("data-has-hydrated", "true");
  await scrollTo(figure);
  await expect(figure.locator("[data-in-view]")).toBeVisible();
}

for (const base of ["", ...languages().map((language) => `/${language}`)])
  test(`each subject's opening figure fits the first screen at ${base}/ @ci`, async ({ page }) => {
    // The served figure has its final size.
    await page.route(/\.js$/, (route) => route.fulfill({ body: "" }));
    for (const subject of SUBJECTS) {
      await page.goto(`${base}/${subject}/`);
      await page.evaluate(() => document.fonts.ready);
      const { y, height } = (await figuresOf(page).first().boundingBox())!;
      expect.soft(y + height, `the lower edge in ${subject}`).toBeLessThanOrEqual(WIDE.height);
    }
  });

const tagOf = (subject: string): { tag?: string } => (`/${subject}/` === chapter ? {} : { tag: "@walk" });

for (const [name, size] of Object.entries({ desktop: WIDE, phone: PHONE }))
  for (const subject of SUBJECTS)
    test(
      `on a ${name}, the figures of ${subject} have their size and a frame before their data`,
      tagOf(subject),
      async ({ page }) => {
        const data = Promise.withResolvers<void>();
        await page.route(FIGURE_DATA, (route) => data.promise.then(() => route.continue()));
        await page.setViewportSize(size);
        await page.goto(`/${subject}/`);
        await page.evaluate(() => document.fonts.ready);
        const figures = await figuresOf(page).all();
        const heights = (): Promise<readonly string[]> =>
          figuresOf(page).evaluateAll((all: HTMLElement[]) =>
            all.map(({ dataset, offsetHeight }) => `${dataset["explorable"]} ${offsetHeight}`),
          );
        const served = await heights();
        for (const figure of figures) {
          // It is read once, because a frame that appears later is too late.
          expect(await figure.locator(".explore-frame:visible svg > *").count()).toBeGreaterThan(0);
          await expect(figure.locator(".explore-stage")).toHaveAccessibleName(/\w+ \w+/);
        }
        data.resolve();
        for (const figure of figures) await reach(figure);
        expect(await heights()).toEqual(served);
      },
    );

test("an opening figure is served with its start, or with reduced motion its end", async ({ page }) => {
  await page.route(FIGURE_DATA, () => undefined);
  await page.goto(chapter);
  const opening = figuresOf(page).first();
  await expect(opening.locator(".explore-frame:visible")).toHaveAttribute("data-frame", "start wide");
  await expect(opening.getByRole("status")).toBeHidden();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await expect(opening.locator(".explore-frame:visible")).toHaveAttribute("data-frame", "end wide");
  await expect(opening.getByRole("status")).toHaveText(/\w/);
});

test("a later figure loads when the reader nears it, and runs only in view @ci", async ({ page }) => {
  const requested = new Set<string | undefined>();
  page.on("request", (request) => void requested.add(FIGURE_DATA.exec(request.url())?.[1]));
  await page.goto("/termination/");
  const [opening, later] = [figuresOf(page).first(), figuresOf(page).nth(-2)];
  const id = String(await later.getAttribute("data-explorable"));
  await expect(opening.locator("[data-in-view]")).toBeVisible();
  expect(requested).not.toContain(id);

  await later.evaluate((element) =>
    scrollBy({ top: element.getBoundingClientRect().top - innerHeight - 100, behavior: "instant" }),
  );
  await expect(later.locator("[data-frame]")).toHaveCount(0);
  await expect(playheadOf(later)).toHaveValue("0");
  expect(requested).toContain(id);
  const stoppedAt = await playheadOf(opening).inputValue();
  await scrollTo(later);
  await expect.poll(async () => Number(await playheadOf(later).inputValue())).toBeGreaterThan(20);
  await expect(playheadOf(opening)).toHaveValue(stoppedAt);
  expect(Number(stoppedAt)).toBeLessThan(100);
});

test("a figure stands still behind a level", async ({ page }) => {
  await page.goto("/termination/");
  const opening = figuresOf(page).first();
  await expect(opening.locator("[data-in-view]")).toBeVisible();
  const box = page.locator(".level-box").first();
  await scrollTo(box);
  await box.locator(".lab-open").click();
  const bench = await waitForLab(page, String(await box.getAttribute("data-lab")));
  await scrollTo(opening);
  await expect(page.locator("[data-in-view]")).toHaveCount(0);
  await closeLab(bench);
  await reach(opening);
});

test("with reduced motion, each figure shows its last frame and its result", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/termination/");
  for (const figure of await figuresOf(page).all()) {
    await reach(figure);
    // A figure with a handle has no playhead.
    for (const playhead of await playheadOf(figure).all()) await expect(playhead).toHaveValue("100");
    await expect(figure.getByRole("status")).toHaveText(/\w/);
  }
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
});

test("a handle's outcome follows the mouse and the keyboard @ci", async ({ page }) => {
  await page.goto("/termination/");
  const figure = page.locator("[data-explorable=hook-waits-for-the-proxy]");
  await reach(figure);
  const [handle, verdict] = [figure.getByRole("slider"), figure.getByRole("status")];
  await expect(handle).toHaveCount(1);
  await expect(verdict).toHaveText("No request fails");

  const xOf = async (label: string): Promise<number> => {
    const { x, width } = (await figure.getByText(label, { exact: true }).boundingBox())!;
    return x + width / 2;
  };
  const knob = handle.getByText("SIGTERM");
  await knob.hover();
  const { y } = (await knob.boundingBox())!;
  await page.mouse.down();
  await page.mouse.move(await xOf("2 s"), y, { steps: 4 });
  await expect(verdict).toHaveText("5 requests fail");
  await page.mouse.move(await xOf("3 s"), y, { steps: 4 });
  await expect(figure.locator("svg").getByText("No request fails", { exact: true })).toBeVisible();
  await page.mouse.up();
  await expect(handle).toHaveAttribute("aria-valuetext", "3 s");

  await handle.press("ArrowLeft");
  await expect(verdict).toHaveText("5 requests fail");
  await handle.press("Home");
  await expect(verdict).toHaveText("19 requests fail");
});

import type { Locator, Page } from "@playwright/test";
import { labs } from "@workbook/labs";
import { answerStep } from "./support/lab-questions.ts";
import { embedPath, AXE, axe, expect, openLab, overflowOf, screenOf, test, type } from "./support/page.ts";

const OPEN_TERMINAL = { name: "Open a terminal in this run" };

async function openExperiment(
  page: Page,
  id: string,
  { step, answer }: { step: string; answer: unknown },
): Promise<Locator> {
  await page.goto(`${embedPath}?lab=${id}`);
  await expect(page.locator(".lab-caption[data-action]")).toBeVisible();
  await answerStep(page, step, answer);
  return page.locator(".wb-experiment");
}

test("an answer plays its experiment, which can be rewound without resizing its picture", AXE, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const experiment = await openExperiment(page, "controllers-tour/relabel-a-pod", { step: "running", answer: "4" });
  await experiment.getByRole("button", { name: "Play it anyway" }).click();
  const log = experiment.getByRole("log");
  const view = experiment.locator(".wb-view");
  await expect(log).toContainText("pod/web-2 unlabeled");
  await expect(view).toContainText("web-2");
  expect(await overflowOf(log)).toBe(0);
  expect(await axe(page, ".wb-experiment")).toEqual([]);
  const box = await view.boundingBox();

  await experiment.getByRole("slider").press("Home");
  await expect(log).toBeEmpty();
  await expect(experiment.getByRole("timer")).toHaveAttribute("data-now", "0");
  expect(await view.boundingBox()).toEqual(box);
  await experiment.getByRole("button", { name: "Play", exact: true }).click();
  await expect(log).toContainText("kubectl get pods --show-labels");
});

test("a failure survives a reload, and opens a terminal in a copy of its run", AXE, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const { id, solution } = labs.find((one) => one.id === "probes/slow-starter")!;
  const lab = await openLab(page, embedPath, id, { answers: solution.answers });
  await lab.getByRole("button", { name: "Apply", exact: true }).click();
  const open = lab.getByRole("button", OPEN_TERMINAL);
  await expect(open).toBeInViewport({ ratio: 1 });
  await page.reload();
  await open.click();
  const run = lab.getByRole("region", { name: "Inside the test run", exact: true });
  await expect(run).toContainText("A copy of the failed run, paused at 28.9 s");
  await type(run, "echo changed > app.yaml; kubectl describe pod | grep Killing");
  await expect(screenOf(run)).toContainText("failed liveness");
  await page.keyboard.press("Escape");
  expect(await run.isVisible()).toBe(true);
  await expect(lab.locator(".lab-run")).toBeVisible();
  expect(await axe(page, ".wb-run-terminal")).toEqual([]);
  await run.getByRole("button", { name: "Back to your work" }).click();
  await expect(open).toBeFocused();
  await expect(lab.locator(".wb-text")).toHaveValue(/livenessProbe/);
  await expect(screenOf(lab)).not.toContainText("echo changed");
});

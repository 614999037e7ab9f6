import type { Page } from "@playwright/test";
import { answerQuestions, answerStep, formOf } from "./support/lab-questions.ts";
import { AXE, axe, confirmQuestion, embedPath, expect, openMenu, overflowOf, test } from "./support/page.ts";

async function open(page: Page, id: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${embedPath}?lab=${id}`);
  await expect(page.locator(".lab-caption[data-action]")).toBeVisible();
}

test("a prediction is skipped or answered by its run, and can be corrected", AXE, async ({ page }) => {
  await open(page, "pods/a-name-others-can-use");
  const caption = page.locator(".lab-caption");
  const form = page.locator(".lab-question");
  const experiment = page.locator(".wb-experiment");
  await expect(caption).toContainText("Make a prediction");
  await form.getByRole("button", { name: "Skip" }).press("Enter");
  await expect(page.locator(".lab-step")).toBeFocused();
  await expect(experiment).toHaveCount(0);

  await answerStep(page, "resolves", "all-pods");
  await expect(caption).toContainText("Surprise!");
  await expect(form.getByRole("button", { pressed: true })).toBeFocused();
  await expect(experiment.getByRole("log")).toContainText("kubectl");
  expect(await axe(page, ".lab-grid")).toEqual([]);
  await form.getByRole("button", { name: "Continue" }).click();
  await expect(experiment).toHaveCount(0);

  await answerStep(page, "resolves", "itself");
  await expect(caption).toContainText("Just as you predicted.");
});

test("each right row moves the packet, and the last one solves the lab", AXE, async ({ page }) => {
  await open(page, "pod-to-pod-cross-node/six-hops");
  const picture = page.locator(".lab-answer-picture");
  await expect(page.locator('.wb-files, .wb-stack[data-folded="false"]')).toHaveCount(0);
  await answerQuestions(page, {
    asks: "gateway",
    places: ["eth0-a", "cni0-1", "eth0-1", "eth0-2", "cni0-2", "eth0-b"],
    frames: {
      first: { from: "a", to: "cni0-1", source: "a", ttl: 64 },
      second: { from: "a", to: "eth0-2", source: "a", ttl: 63 },
    },
  });
  await page.reload();
  await expect(page.locator(".lab-caption")).toContainText("This frame is not sent by Pod a.");
  await expect(formOf(page, "frames/second").locator("[data-wrong=true]")).toHaveAttribute("data-field", "from");
  await expect(picture).toHaveAttribute("data-crossed", "1");
  expect(await axe(page, ".lab-grid")).toEqual([]);

  await answerQuestions(page, {
    frames: { second: { from: "eth0-1" }, third: { from: "cni0-2", to: "b", source: "a", ttl: 62 } },
  });
  await expect(picture).toHaveAttribute("data-crossed", "3");
  await expect(page.locator(".lab-guide")).toHaveAttribute("data-solved", "true");
  await page.getByRole("button", { name: "Open a terminal", exact: true }).click();
  await expect(page.locator(".wb-terminal textarea")).toBeFocused();
});

test("a plan is drawn as it is typed, and solved by keyboard on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, "ip-classes/cidr-plan");
  await formOf(page, "nodes").getByRole("textbox").fill("10.0.4.0/24");
  await expect(page.locator(".lab-answer-picture")).toContainText("Nodes 10.0.4.0/24 overlaps Office");
  for (const [step, text] of Object.entries({ pods: "10.64.0.0/12", mask: "24", services: "10.32.0.0/16" })) {
    await page.keyboard.press("Enter");
    await expect(formOf(page, step).getByRole("textbox")).toBeFocused();
    await page.keyboard.type(text);
  }
  await page.keyboard.press("Enter");
  await expect(page.locator(".lab-caption")).toContainText("overlaps the office");
  expect(await overflowOf(page.locator("[data-bench]"))).toBe(0);
  await page.locator("[name=nodes-text]").fill("192.168.0.0/24");
  await page.keyboard.press("Enter");
  await expect(page.locator(".lab-guide")).toHaveAttribute("data-solved", "true");
  await expect(page.locator(".lab-step")).toBeFocused();
});

test("starting over empties the forms of a lab of questions", async ({ page }) => {
  await open(page, "ip-classes/cidr-plan");
  const bench = page.locator("[data-bench]");
  await formOf(page, "nodes").getByRole("textbox").fill("10.0.4.0/24");
  await page.keyboard.press("Enter");
  await expect(formOf(page, "pods")).toBeVisible();
  await openMenu(bench);
  await bench.getByRole("button", { name: "Start over", exact: true }).click();
  await confirmQuestion(page);
  await expect(formOf(page, "nodes").getByRole("textbox")).toHaveValue("");
});

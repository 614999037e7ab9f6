import { AXE, axe, expect, overflowOf, test } from "./support/page.ts";

test("an interview question hides its answer, and plays the run against the wrong one", AXE, async ({ page }) => {
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));
  await page.goto("/");
  await page.getByRole("link", { name: "Answer interview questions" }).click();
  await expect(page.locator(".claim-filter output")).toHaveText("27 of 44 questions");
  await page.getByLabel("Only the course").click();
  const question = page.locator(".asked", { has: page.locator("#security") });
  await expect(page.locator(".asked")).toHaveCount(44);
  await expect(question.getByText("Wrong answer")).toBeHidden();
  await question.locator("summary").press("Enter");
  await expect(question.getByText("Wrong answer")).toBeInViewport();
  expect(fetched.filter((url) => url.includes("/run-"))).toEqual([]);
  const watch = question.getByRole("button", { name: "Watch the run" });
  await watch.evaluate((button) => button.scrollIntoView({ block: "end" }));
  await watch.click();
  await expect(question.locator(".quiz-run")).toBeInViewport({ ratio: 0.95 });
  await expect(question.locator("mark").last()).toBeVisible();
  await expect(question.locator("mark").last()).toContainText("violates PodSecurity");
  expect(await axe(page)).toEqual([]);
  await page.getByLabel("Show all answers").check();
  await expect(page.locator(".asked figure")).toHaveCount(19);
  await page.setViewportSize({ width: 360, height: 740 });
  await expect.poll(() => overflowOf(page.locator("html"))).toBe(0);
});

test("a link opens its question, the filter survives a reload, and print has the answers", async ({ page }) => {
  await page.goto("/questions/#etcd");
  await expect(page.getByText("With Raft")).toBeInViewport();
  await page.getByLabel("Only the most common").click();
  await expect(page.locator(".asked")).toHaveCount(27);
  await page.reload();
  await expect(page.locator(".asked")).toHaveCount(27);
  await expect(page.getByText("With Raft")).toBeHidden();
  await page.emulateMedia({ media: "print" });
  await expect(page.getByText("With Raft")).toBeVisible();
});

test(
  "marks reach the review and another tab, and a shuffled round survives a reload",
  AXE,
  async ({ page, context }) => {
    const list = await context.newPage();
    await list.goto("/questions/#rollouts");
    await list.getByRole("button", { name: /^Ask me again/ }).click();
    await expect(list.locator("summary:focus")).toContainText(/update and roll back.*Ask me again/);
    await page.goto("/review/");
    await expect(page.getByText("Questions due: 1")).toBeVisible();

    await page.goto("/questions/?common");
    await expect(page.getByRole("link", { name: "Repeat your misses (1)" })).toBeVisible();
    await page.getByRole("link", { name: "Shuffle and practice" }).click();
    const card = page.locator(".flashcard");
    const mark = async (key: string): Promise<void> => {
      await expect(card).toBeFocused();
      await page.keyboard.press("Space");
      const points = await card.getByRole("checkbox").all();
      // To tick all points but the last is to miss the question.
      for (const point of key === "1" ? points.slice(0, -1) : points) await point.check();
      await page.keyboard.press(points.length === 0 ? key : "Enter");
    };
    await card.getByRole("button", { name: "Show the answer" }).dblclick();
    await expect(card.locator("figcaption")).toContainText("Three replicas briefly");
    expect(await axe(page)).toEqual([]);
    await card.getByRole("button", { name: "I knew it Returns tomorrow" }).click();
    const second = await card.getByRole("heading").innerText();
    await page.reload();
    await expect(card.getByRole("heading")).toHaveText(second);
    // The second of ten cards is missed, and missed again when it returns.
    for (const key of "1222222221") await mark(key);
    await expect(page.getByText("that you know: 9 of 27")).toBeVisible();
    await expect(page.locator(".quiz-result")).toContainText(/9 of 10 correct.*18 questions are left/);

    await expect(list.locator('summary [data-self-mark="knew"]')).toHaveCount(9);
    await list.getByRole("link", { name: "Repeat your misses (1)" }).click();
    await expect(list.getByText("Interview questions to repeat: 1")).toBeVisible();
  },
);

test("ticks are saved by a link too, but only reading an answer adds nothing to the review", async ({ page }) => {
  await page.goto("/questions/?series=probes");
  await page.getByRole("button", { name: "Show the answer" }).click();
  await page.getByRole("link", { name: "Take the quiz" }).click();
  await page.goto("/questions/?series=cni");
  await page.getByRole("button", { name: "Show the answer" }).click();
  await page.getByRole("checkbox").first().check();
  await page.getByRole("link", { name: "Print or save all answers" }).click();
  await expect(page.getByRole("link", { name: "Repeat your misses (5)" })).toBeVisible();
});

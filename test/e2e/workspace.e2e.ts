// A started lab: its layout, the way there and back, and what follows a check.
import type { Locator } from "@playwright/test";
import { type Lab, labOf as findLab, labs, words } from "@workbook/labs";
import { readPages } from "../../src/tools/site-data/book.ts";
import { benchCard } from "../../src/cards/lab-cards.ts";
import { pageOfLab } from "../../src/tools/site-data/placement.ts";
import { filesInTask } from "../../src/workbench/files/lab-files.ts";
import { top } from "../structure/tree.ts";
import { addInitScript } from "./init-script.ts";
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
  showView,
  startLab,
  test,
  type,
  waitForPrompt,
  write,
} from "./page.ts";
import { reuseWorkers } from "./solved-state.ts";
import { placesIn, workspaceProblems } from "./workspace.ts";

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };
const chapter = "/foundations/first-steps/";

test.use({ viewport: LAPTOP, reducedMotion: "reduce" });

function labWith(id: string): Lab {
  const lab = findLab(id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  return lab;
}

async function check(bench: Locator): Promise<void> {
  await bench.getByRole("button", { name: "Check my answer" }).click();
  await expect(bench.locator(".wb-guide")).toHaveAttribute("data-checked", "done");
}

const pages = readPages(top);
/** One lab with files, one with commands, one with files that are only read, and one with only questions. */
const SAMPLE = ["first-steps/fix-two-pods", "maintenance/stuck-drain", "probes/detection-time", "etcd/leader-lost"];

for (const [name, wanted, tag] of [
  ["a lab of each kind", SAMPLE.map(labWith), []],
  ["every lab in a chapter", labs.filter(({ id }) => pageOfLab(pages, id) !== undefined), ["@walk"]],
] as const)
  test(`${name} shows its task, picture, editor and terminal together`, { tag: [...tag] }, async ({ page }) => {
    test.setTimeout(60_000 * (wanted.length + 1));
    await addInitScript(page, reuseWorkers);
    await page.goto(chapter);
    await expect(page.locator("html")).toHaveAttribute("data-has-hydrated", "true");
    for (const lab of wanted) {
      await page.evaluate(
        (address) => {
          history.replaceState({}, "", address);
          dispatchEvent(new PopStateEvent("popstate", { state: {} }));
        },
        `${pageOfLab(pages, lab.id)?.path ?? "/labs/"}?lab=${lab.id}`,
      );
      const bench = page.locator(`[data-bench="${lab.id}"]`);
      await bench.locator("[data-ready]").waitFor();
      // A calculation needs no cluster, and opens one on request.
      if (await bench.locator(".wb-open-cluster").isVisible()) await bench.locator(".wb-open-cluster").click();
      const expected = {
        hasFiles: lab.files.length > filesInTask(benchCard(lab, words, 0, labs)).length,
        hasPicture: lab.picture !== "none",
      };
      await expect
        .configure({ soft: true })
        .poll(() => workspaceProblems(bench, expected), { message: lab.id, timeout: 20_000 })
        .toEqual([]);
    }
  });

test("a clone fills the editor's place, and moves nothing", { tag: "@walk" }, async ({ page }) => {
  const bench = await openLab(page, embedPath, "delivery/resume-safely");
  await expect(bench.locator(".wb-files")).toContainText("when you clone a repository");
  const places = await placesIn(bench);
  await type(bench, "git clone https://git.workbook.example/library.git");
  await expect.poll(() => workspaceProblems(bench, { hasFiles: true, hasPicture: true })).toEqual([]);
  expect(await placesIn(bench)).toEqual(places);
});

test("closing a lab returns to the same place in the text, and a released link to the lab's box", async ({ page }) => {
  const id = "first-steps/fix-two-pods";
  await page.goto(chapter);
  const box = await scrollToHydrated(labOf(page, id));
  const placeOf = async (): Promise<number> => Math.round((await box.boundingBox())?.y ?? NaN);
  const before = await placeOf();
  await closeLab(await startLab(box));
  await expect.poll(placeOf).toBe(before);
  await page.goto(`${chapter}?dock=${id}`);
  const bench = page.getByRole("dialog", { name: "Fix two Pods that do not start" }).and(page.locator("[data-bench]"));
  await closeLab(bench);
  await expect(box.locator("h3")).toBeInViewport();
});

test(
  "a failure plays beside the editor and moves nothing, and success ends with before and after",
  AXE,
  async ({ page }) => {
    const lab = labWith("first-steps/fix-two-pods");
    const bench = await openLab(page, embedPath, lab.id);
    const places = await placesIn(bench);
    const apply = bench.getByRole("button", { name: "Apply", exact: true });
    const failure = bench.getByRole("region", { name: "What the check saw" });
    await check(bench);
    await expect(failure.locator(".wb-clip")).toContainText(/no image|ImagePull/);
    await expect(bench.locator(".wb-verdict")).toHaveText("0 of 2 checks passed.");
    await expect(bench.locator(".wb-guide")).not.toContainText(/Nothing else was changed|points|\d\/\d/);
    await expect(bench.getByLabel("pods.yaml", { exact: true })).toBeEditable();
    expect(await placesIn(bench)).toEqual(places);
    expect(await axe(page)).toEqual([]);
    await expect(bench.getByRole("button", { name: "Watch this test run" })).toHaveCount(0);
    await failure.getByRole("button", { name: "Back to your cluster" }).click();
    await expect(bench.locator(".wb-stage")).toBeVisible();
    await bench.getByRole("button", { name: "Watch this test run" }).click();
    await expect(failure).toBeVisible();
    await apply.click();
    await expect(failure).toHaveCount(0);
    await expect(screenOf(bench)).toContainText("pod/database created");
    await expect(bench.locator(".wb-latest")).not.toContainText("exit code");
    expect(await placesIn(bench)).toEqual(places);

    // The answer is checked without being applied, and the learner's cluster shows the repair all the same.
    for (const [path, text] of Object.entries(lab.solution.files)) await write(bench, path, text);
    await check(bench);
    const ending = bench.getByRole("region", { name: "Solved" });
    await expect(ending.locator("figcaption b")).toHaveText([/^(\d) of (?!\1)\d$/, /^(\d) of \1$/]);
    await expect(ending.locator('[data-side="before"] .wb-clip')).toContainText(/no image|ImagePull/);
    await expect(ending.locator('[data-side="after"] .wb-clip')).toContainText("frontend");
    await expect(ending.locator('[data-side="after"] .wb-clip')).not.toContainText(
      /no image|ImagePull|failing|Error|CrashLoop/,
    );
    await expect(ending.getByRole("link", { name: /Continue reading/ })).toBeInViewport({ ratio: 1 });
    expect(await placesIn(bench)).toEqual(places);
    expect(await axe(page)).toEqual([]);
    await ending.getByRole("button", { name: "Back to your work" }).click();
    await showView(bench, "Cluster");
    await expect(bench.locator('.map-pod[data-tone="good"]')).toHaveCount(3);
  },
);

test("a change out of scope gets its row, and no praise stands beside it", async ({ page }) => {
  const bench = await openLab(page, embedPath, "first-steps/run-a-pod");
  for (const line of [...labWith("first-steps/run-a-pod").solution.commands, "kubectl delete pod shop"])
    await type(bench, line);
  await check(bench);
  await expect(bench.locator('[data-check][data-state="failed"]')).toHaveCount(1);
  await expect(bench.locator('[data-state="passed"]').first()).toBeVisible();
  await expect(bench.locator('[data-state="passed"] .wb-proves')).toHaveCount(0);
});

test("a task's command runs, and a mistake that cannot be undone comes first, with Start over", async ({ page }) => {
  const bench = await openLab(page, embedPath, "ip-classes/no-pod-cidr");
  await bench.locator(".wb-task").getByRole("button", { name: "Run" }).click();
  await expect(screenOf(bench)).toContainText("<none>");
  await bench.getByText("The chapter's example").click();
  await expect(bench.locator(".wb-listings[open]")).toContainText("kubectl");
  await type(bench, "kubectl delete node worker-3");
  await check(bench);
  const startOver = bench.locator(".wb-failure").getByRole("button", { name: "Start over" });
  await expect(startOver).toBeInViewport({ ratio: 1 });
  await expect(bench.locator(".wb-guide")).not.toContainText("this does not count");
  await startOver.click();
  await confirmQuestion(page);
  await expect(bench.locator(".wb-failure")).toHaveCount(0);
  await expect(screenOf(bench)).not.toContainText("delete node");
});

test("the learner's own cluster runs on until a slow repair shows", async ({ page }) => {
  const lab = labWith("outages/dashboards-empty");
  const bench = await openLab(page, embedPath, lab.id);
  const patch = {
    spec: { template: { spec: { containers: [{ name: "store", startupProbe: { failureThreshold: 40 } }] } } },
  };
  await type(bench, `kubectl patch deployment metrics -p '${JSON.stringify(patch)}'`);
  await waitForPrompt(bench);
  await bench.getByRole("button", { name: "Pause" }).click();
  await check(bench);
  const ending = bench.getByRole("region", { name: "Solved" });
  await expect(ending.locator('[data-side="after"] figcaption b')).toHaveText("0");
  await expect(ending.locator('[data-side="after"] .lab-picture')).toHaveAttribute("data-trouble", "false");
  await ending.getByRole("button", { name: "Back to your work" }).click();
  await showView(bench, "Cluster");
  await expect(bench.locator(".map-pod")).toHaveAttribute("data-tone", "good");
});

test("a check ticks as soon as it holds, a wait says that it runs fast, and a failure names what is not simulated", async ({
  page,
}) => {
  const bench = await openLab(page, embedPath, "first-steps/run-a-pod");
  await type(bench, "kubectl run greeter --image=httpd:2.4");
  await expect(bench.locator('[data-check="running"]')).toHaveAttribute("data-state", "passed");
  await expect(bench.locator('[data-check="deleted"]')).toHaveAttribute("data-state", "not-yet");
  await type(bench, "kubectl wait --for=delete pod/leftover --timeout=1h");
  await expect(bench.getByText("Fast-forwarding while this command waits")).toBeVisible();
  await page.keyboard.press("Control+c");
  await waitForPrompt(bench);
  await expect(bench.locator(".wb-fast-forward")).toBeEmpty();
  await type(bench, "strace ls");
  await check(bench);
  await expect(bench.locator('[data-state="not-simulated"]')).toBeInViewport({ ratio: 0.99 });
  await expect(bench.locator(".wb-verdict")).toContainText("not simulated");
});

test("Check reveals no untouched prediction", async ({ page }) => {
  const id = "probes/slow-starter";
  await page.goto(`${embedPath}?lab=${id}`);
  const bench = page.locator(`[data-bench="${id}"]`);
  await check(bench);
  const question = bench.locator(".wb-question");
  await expect(question).toHaveAttribute("data-state", "unanswered");
  await expect(question.locator(".wb-comparison")).toHaveCount(0);
  await question.getByLabel("Not sure").check();
  await check(bench);
  await expect(question.locator("[data-observed]")).toContainText("restarted");
});

test.describe("on a phone", () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test("a strip of the picture stays above the editor, and a check shows its first failure", async ({ page }) => {
    const bench = await openLab(page, embedPath, "probes/slow-starter");
    await write(bench, "app.yaml", "kind: Nothing\n");
    const [picture, editor] = await Promise.all(
      [".wb-view", ".wb-code"].map((part) => bench.locator(part).boundingBox()),
    );
    await expect(bench.locator(".wb-view")).toBeVisible();
    expect(picture?.height).toBeGreaterThan(130);
    expect(editor?.y).toBeGreaterThan((picture?.y ?? 0) + (picture?.height ?? 0));
    expect(editor?.height).toBeGreaterThan(14 * 18);
    await check(bench);
    await expect(bench.locator('[data-state="failed"]').first()).toBeInViewport();
  });

  test("a lab is solved from its chapter, and stays solved", AXE, async ({ page }) => {
    const lab = labWith("first-steps/run-a-pod");
    await page.goto(chapter);
    const bench = await startLab(labOf(page, lab.id));
    await expect(bench.locator(".wb-task")).toBeInViewport();
    await expect(bench.getByText("Hints", { exact: true })).toBeInViewport();
    for (const line of lab.solution.commands) {
      await type(bench, line);
      await waitForPrompt(bench);
    }
    await check(bench);
    await expect(bench.locator(".wb-verdict")).toContainText("All checks passed");
    for (const part of ['[data-side="before"]', '[data-side="after"]', ".wb-next"])
      await expect(bench.locator(part)).toBeInViewport({ ratio: 0.99 });
    expect(await axe(page)).toEqual([]);
    await page.reload();
    await expect(bench.locator(".wb-verdict")).toHaveText("You have solved this lab.");
  });
});

import type { Locator } from "@playwright/test";
import {
  embedPath,
  expect,
  openLab,
  openMenu,
  overflowOf,
  waitForPrompt,
  screenOf,
  showView,
  test,
  type,
  write,
  showTools,
  waitForGrade,
} from "./support/page.ts";

const id = "first-steps/run-a-pod";
const fileLab = "first-steps/fix-two-pods";
const deploymentLab = "probes/slow-starter";

async function now(lab: Locator): Promise<number> {
  return Number(await lab.locator(".wb-clock").getAttribute("data-now"));
}

test("time waits for the first command, steps, runs, and goes back", async ({ page }) => {
  await showTools(page);
  const lab = await openLab(page, embedPath, deploymentLab);
  expect(await now(lab)).toBe(0);
  await type(lab, "kubectl apply -f app.yaml");
  await expect.poll(() => now(lab)).toBeGreaterThan(1000);
  await lab.getByRole("button", { name: "20×" }).click();
  await expect.poll(() => now(lab)).toBeGreaterThan(20_000);
  await lab.getByRole("group", { name: "Time" }).getByRole("button", { name: "Pause" }).click();
  await expect(lab.locator('.wb-clock[data-pace="0"]')).toBeVisible();
  const paused = await now(lab);
  await lab.getByRole("button", { name: "+1 s" }).click();
  await expect.poll(() => now(lab)).toBe(paused + 1000);
  await showView(lab, "Events");
  await lab.locator(".wb-at").first().click();
  await expect.poll(() => now(lab)).toBeLessThan(paused);
  await expect(lab.getByText("You are viewing")).toBeVisible();
  await lab.getByRole("button", { name: "Return to the present" }).click();
  await expect.poll(() => now(lab)).toBe(paused + 1000);
});

test("kubectl has its long texts", async ({ page }) => {
  const lab = await openLab(page, embedPath, id);
  await type(lab, "kubectl explain pod.spec.nodeName | grep -c scheduler");
  await type(lab, "kubectl create deployment --help | grep image");
  await expect(screenOf(lab)).toContainText("grep -c scheduler1");
  await expect(screenOf(lab)).toContainText("kubectl create deployment web --image=nginx:1.27 --replicas=3");
});

test("long lines wrap, and a watch runs beside a change", async ({ page }) => {
  await showTools(page);
  const lab = await openLab(page, embedPath, id);
  await type(lab, "kubectl get pods -l run=some-web-app -o wide -w");
  await lab.getByRole("button", { name: "Split" }).click();
  await type(lab, "kubectl run some-web-app --image=nginx");
  await expect(screenOf(lab).last()).toContainText("pod/some-web-app created");
  await expect(screenOf(lab).first()).toContainText(/READINESS\s*GATES.*some-web-app\s+1\/1/s);
  await expect(lab.locator(".wb-xterm")).toHaveCount(2);
  await expect.poll(() => overflowOf(lab.locator(".wb-xterm"))).toBe(0);
});

test("Ctrl+V pastes into the terminal", async ({ page }) => {
  const lab = await openLab(page, embedPath, id);
  await page.evaluate(() => navigator.clipboard.writeText("echo one\necho two\n"));
  await lab.locator(".xterm-helper-textarea").press("Control+v");
  await expect(screenOf(lab)).toContainText("echo twotwo");
});

test("vi has Vim's keys, nano saves and exits, and both give the terminal back", async ({ page }) => {
  const lab = await openLab(page, embedPath, id);
  await type(lab, "vi notes.txt");
  const editor = page.getByRole("dialog", { name: "vi notes.txt" });
  await expect(editor).toContainText("--NORMAL--");
  await page.keyboard.type("ifirst\ngone");
  await page.keyboard.press("Escape");
  await page.keyboard.type("dd:q\n");
  await expect(editor).toContainText("No write since last change");
  await page.keyboard.type(":wq\n");
  await expect(editor).toHaveCount(0);
  await waitForPrompt(lab);
  await page.keyboard.type("nano notes.txt\n");
  await expect(page.getByRole("dialog", { name: "nano notes.txt" }).getByRole("textbox")).toHaveValue("first\n");
  await page.keyboard.press("Control+End");
  await page.keyboard.type("second");
  await page.keyboard.press("Control+x");
  await page.keyboard.type("y\n");
  await waitForPrompt(lab);
  await page.keyboard.type("cat notes.txt\n");
  await expect(screenOf(lab)).toContainText("cat notes.txtfirstsecond");
});

test("what a command writes stands in the editor, and is what is handed in", async ({ page }) => {
  const lab = await openLab(page, embedPath, fileLab);
  const text = lab.getByLabel("pods.yaml", { exact: true });
  await write(lab, "pods.yaml", "kind: One\n");
  await type(lab, "sed -i s/One/Two/ pods.yaml");
  await expect(text).toHaveValue("kind: Two\n");
  // A command can bring back a text that the editor once sent, as `git reset` does.
  await type(lab, "sed -i s/Two/One/ pods.yaml");
  await expect(text).toHaveValue("kind: One\n", { timeout: 30_000 });
  await type(lab, "sed -i s/One/Two/ pods.yaml");
  await expect(text).toHaveValue("kind: Two\n");
  await type(lab, "echo hello > notes.txt");
  await lab.getByRole("button", { name: "notes.txt", exact: true }).click();
  await expect(lab.getByLabel("notes.txt", { exact: true })).toHaveValue("hello\n");
  await type(lab, "mv notes.txt moved.txt");
  await expect(lab.locator(".wb-files .wb-tabs button")).toHaveText(["pods.yaml", "moved.txt"]);
  await page.reload();
  await expect(text).toHaveValue("kind: Two\n");
});

test("panes are resized by pointer and keyboard, and keep their size", async ({ page }) => {
  const lab = await openLab(page, embedPath, id);
  const width = async (): Promise<number> => (await lab.locator(".lab-guide").boundingBox())?.width ?? 0;
  const initial = await width();
  const divider = lab.getByRole("separator", { name: "Resize the files pane" });
  await divider.hover();
  await page.mouse.down();
  await page.mouse.move(892, 400);
  await page.mouse.up();
  await expect(divider).toHaveAttribute("aria-valuenow", "70");
  await divider.press("ArrowLeft");
  await page.reload();
  await expect(divider).toHaveAttribute("aria-valuenow", "68");
  await expect.poll(width).toBeGreaterThan(initial + 200);
  await divider.dblclick();
  await expect.poll(width).toBe(initial);
});

test("on a phone the panes are stacked, and each has room", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const lab = await openLab(page, embedPath, fileLab);
  const heights = { ".lab-step": 20, ".wb-view": 130, ".lab-caption": 40, ".wb-code": 14 * 18, ".wb-terminal": 200 };
  let bottom = 0;
  await waitForGrade(lab);
  await lab.locator(".studio-back").scrollIntoViewIfNeeded();
  for (const [part, least] of Object.entries(heights)) {
    const { y, height } = (await lab.locator(part).boundingBox())!;
    expect(y, part).toBeGreaterThan(bottom - 1);
    expect(height, part).toBeGreaterThan(least);
    bottom = y + height;
  }
  await expect.poll(() => overflowOf(lab)).toBe(0);
  await expect(lab.locator(".wb-editor-foot")).toHaveCount(0);
  await type(lab, "kubectl get nodes");
  await expect(lab.locator(".xterm-rows")).toContainText("worker-1");
});

test("a recording can be downloaded", async ({ page }) => {
  const lab = await openLab(page, embedPath, id);
  await openMenu(lab);
  const download = page.waitForEvent("download");
  await lab.getByRole("button", { name: "Download recording" }).click();
  expect((await download).suggestedFilename()).toBe("first-steps.run-a-pod.recording.json");
});

test("whoever leaves the page right after a command finds it again", async ({ page }) => {
  const bench = await openLab(page, embedPath, id);
  await type(bench, "kubectl create configmap last");
  await waitForPrompt(bench);
  await page.reload();
  await expect(bench.locator("[data-ready]")).toBeVisible();
  await type(bench, "kubectl get configmap last -o jsonpath='{.metadata.name} is here'");
  await expect(screenOf(bench)).toContainText("last is here");
});

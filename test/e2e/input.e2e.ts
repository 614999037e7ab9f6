// Typing: Monaco, which the other tests turn off to save time, and the terminal with input methods and phone keyboards.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { addInitScript } from "./support/init-script.ts";
import {
  embedPath,
  axe,
  AXE,
  expect,
  openLab,
  screenOf,
  test,
  type,
  showTools,
  apply,
  captionOf,
} from "./support/page.ts";
import { scriptsWith } from "./support/scripts.ts";
import { labAt } from "./support/stored-work.ts";

const id = "first-steps/fix-two-pods";

test.use({ storageState: { cookies: [], origins: [] }, viewport: { width: 1280, height: 800 } });

async function savedText(page: Page): Promise<string | undefined> {
  const text = await page.evaluate(() => localStorage.getItem("workbook.record") ?? "");
  return (JSON.parse(text) as { labs: Record<string, { files: Record<string, string> }> }).labs[id]?.files["pods.yaml"];
}

test("Monaco takes over by itself in the middle of typing, and no text is lost or reordered", async ({ page }) => {
  await showTools(page);
  const { promise: held, resolve: release } = Promise.withResolvers<void>();
  const monaco = scriptsWith("workbook-light");
  await page.route(
    ({ pathname }) => monaco.some((name) => pathname.endsWith(name)),
    async (route) => {
      await held;
      await route.continue();
    },
  );
  const lab = await openLab(page, embedPath, id);
  const area = lab.locator("textarea.wb-text");
  await area.fill("# end\n");
  await area.press("Control+Home");
  await page.keyboard.type("# before ");
  release();
  let typed = "# before ";
  for (let count = 0; (await area.count()) > 0; count++) {
    await page.keyboard.type(`${count} `);
    typed += `${count} `;
  }
  const fast = "the quick brown fox\nkind: Deployment\napiVersion: apps/v1\n";
  await page.keyboard.type(fast);
  await expect.poll(() => savedText(page)).toBe(`${typed}${fast}# end\n`);

  // Automatic indentation starts only once the YAML language has loaded, so any indentation is replaced.
  await page.keyboard.type("spec:\n");
  await page.keyboard.press("Shift+Home");
  await page.keyboard.type("  replicas: many\n");
  await expect(lab.locator(".wb-problems")).toContainText(/integer/);
  await page.keyboard.type("minReady");
  await expect(lab.locator(".suggest-widget")).toContainText("minReadySeconds");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Home");
  await page.keyboard.press("Tab");
  await expect.poll(() => savedText(page)).toContain("\n    minReady");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  await expect(lab.locator(".monaco-editor.focused")).toHaveCount(0);

  await type(lab, "echo 'kind: Written' > pods.yaml");
  await expect(lab.locator(".view-lines")).toHaveText(/^kind:\sWritten$/);
  await lab.getByRole("button", { name: "Use the plain editor" }).click();
  await page.reload();
  await expect(area).toHaveValue("kind: Written\n");
  await expect(lab.getByRole("button", { name: "Use the full editor" })).toBeVisible();
});

for (const colorScheme of ["light", "dark"] as const) {
  test(
    `after Apply, the failure is in view, and Monaco loads on a click and shows 20 lines, ${colorScheme}`,
    { tag: colorScheme === "dark" ? [AXE.tag, "@walk"] : AXE.tag },
    async ({ page }) => {
      await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
      const monaco = scriptsWith("workbook-light");
      const fetched: string[] = [];
      page.on("request", (request) => fetched.push(request.url()));
      const lab = await openLab(page, embedPath, id);
      await apply(lab);
      await expect(lab.locator('.lab-caption[data-tone="bad"]')).toBeInViewport({ ratio: 0.9 });
      expect(fetched.filter((url) => monaco.some((name) => url.endsWith(name)))).toEqual([]);
      await lab.locator("textarea.wb-text").click();
      const lines = (editor: HTMLElement): number =>
        editor.clientHeight / (editor.querySelector(".view-line")?.clientHeight ?? Infinity);
      await expect.poll(() => lab.locator("[data-editor]").evaluate(lines)).toBeGreaterThan(20.5);
      expect(await axe(page)).toEqual([]);
    },
  );
}

test("a key that ends a composition does nothing else in the prompts, the search and the editors", async ({ page }) => {
  const browser = await page.context().newCDPSession(page);
  // Chromium sends the key during the composition, and Safari after it.
  const compose = async (key = "Enter") => {
    const press = (code) =>
      browser.send("Input.dispatchKeyEvent", { type: "rawKeyDown", key, windowsVirtualKeyCode: code });
    await browser.send("Input.imeSetComposition", { text: "ni", selectionStart: 2, selectionEnd: 2 });
    await press(0);
    await page.keyboard.insertText("你");
    await press(229);
  };
  const expectKept = async (field, text, key?) => {
    await field.fill(text);
    await compose(key);
    await expect(field).toHaveValue(`${text}你`);
  };
  await addInitScript(page, () => localStorage.setItem("workbook.preference.editor", "plain"));
  await page.goto("/");
  await expectKept(page.locator(".demo-terminal input"), "echo ");
  await expectKept(page.getByRole("searchbox"), "probe", "Escape");

  const { promise: held, resolve: release } = Promise.withResolvers<void>();
  await page.context().route(/engine-core/, (route) => held.then(() => route.continue()));
  await page.goto(`${embedPath}?lab=${id}`, { waitUntil: "domcontentloaded" });
  await expectKept(page.getByLabel("pods.yaml", { exact: true }), "spec: {");
  await expectKept(page.getByLabel("Command", { exact: true }), "echo ");
  await page.keyboard.type("\nnano notes\n");
  release();
  await expect(screenOf(page.locator("[data-bench]"))).toContainText(/\$ echo 你\s*你/);
  const nano = page.locator("dialog textarea");
  await nano.fill("text");
  await page.keyboard.press("Control+o");
  await compose();
  await expect(page.locator("dialog")).toContainText("Press Enter to write to notes.");
});

test("the terminal accepts compositions, inserted text and a phone's keys, each once", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const lab = await openLab(page, embedPath, id);
  await type(lab, "echo Start");
  const browser = await page.context().newCDPSession(page);
  const onPhone = async (text: string): Promise<void> => {
    const key = { key: "Unidentified", windowsVirtualKeyCode: 229 };
    await browser.send("Input.dispatchKeyEvent", { type: "rawKeyDown", ...key });
    await page.keyboard.insertText(text);
    await browser.send("Input.dispatchKeyEvent", { type: "keyUp", ...key });
  };
  await page.keyboard.insertText("echo ");
  await browser.send("Input.imeSetComposition", { text: "ni", selectionStart: 2, selectionEnd: 2 });
  await page.keyboard.insertText("你好");
  for (const letter of "-abc") await onPhone(letter);
  await page.keyboard.type(" | tr a-c A-C\n");
  await expect(screenOf(lab)).toContainText(/\$ echo Start\s*Start\s*\$ echo 你好-abc \| tr a-c A-C\s*你好-ABC/);
});

test("both editors and the result name the line that is indented wrongly", async ({ page }) => {
  const sentence = "namespace on line 5 is indented 2 spaces less than name";
  const lab = await openLab(page, embedPath, id);
  await lab.locator("textarea.wb-text").fill("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\nnamespace: b\n");
  await expect(lab.locator(".wb-slip-line")).toBeVisible();
  await expect(lab.locator(".wb-problems")).toContainText(sentence);
  await apply(lab);
  await expect(captionOf(lab).getByText(`pods.yaml could not be applied: ${sentence}`).first()).toBeInViewport();
  await page.evaluate(() => localStorage.setItem("workbook.preference.editor", "plain"));
  await page.reload();
  await expect(lab.locator(".wb-code + .wb-problems")).toContainText(sentence);
});

test("Monaco marks a mistake, but no custom resource or null value", async ({ page }) => {
  const bench = await labAt(page, "project/git");
  const answer = readFileSync("labs/chapters/project/git/solution/flux/shop.yaml", "utf8");
  const service = "apiVersion: v1\nkind: Service\nmetadata: { name: web }\nspec: { clusterIP: null, replicas: 2 }\n";
  await bench.getByLabel("flux/shop.yaml", { exact: true }).fill(`${answer}---\n${service}`);
  await expect(bench.locator(".monaco-editor")).toBeVisible();
  await bench.locator(".view-lines").click();
  await page.keyboard.press("Control+End");
  await expect(bench.locator(".squiggly-warning, .squiggly-error")).toHaveCount(1);
  await expect(bench.locator(".wb-problems li")).toHaveText([/replicas/]);
});

test("a block that is pasted into Monaco takes the indentation of its place", async ({ page }) => {
  const lab = await openLab(page, embedPath, "probes/slow-starter");
  await lab.locator(".wb-text").focus();
  const lines = lab.locator(".wb-monaco .view-lines");
  await lines.click();
  await page.keyboard.press("Control+a");
  await page.keyboard.press("Delete");
  await page.keyboard.type("    ");
  await page.evaluate(() => navigator.clipboard.writeText("first:\n  second: 1\n"));
  await page.keyboard.press("Control+v");
  await expect.poll(() => lines.textContent()).toMatch(/\s{6}second/);
  await page.keyboard.press("Control+z");
  await expect(lines).not.toContainText("first");
});

// Compares how fast two builds open the first lab, which has been in view for a second when it is clicked.
// "Click to prompt" ends when a prompt that accepts typing has been drawn. "First output" starts five seconds after the
// click, when Enter is pressed, and ends when the terminal shows the command's output. If there is no prompt yet, the
// wait for it counts too.
import type { Browser } from "@playwright/test";
import { median } from "./measure.ts";
import { type Link, linkTo } from "./slow-link.ts";

const CHAPTER = "first-steps/";
const LAB = "first-steps/run-a-pod";
const COMMAND = "kubectl run greeter --image=httpd:2.4";
const READING_MILLIS = 5000;
const PROMPT = "[data-first-frame] [data-prompt], .xterm-helper-textarea";

const DEVICES = {
  desktop: { viewport: { width: 1280, height: 800 } },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
} as const;

type Marks = Partial<Record<"click" | "prompt" | "enter" | "output", number>>;

interface Times {
  readonly "click to prompt": number;
  readonly "first output": number;
}

/** Measures the builds on two ports alternately, and prints the medians and their ratios. */
export async function compareFirstLab(browser: Browser, ports: readonly number[], runs: number): Promise<void> {
  const links = await Promise.all(ports.map(linkTo));
  for (const device of ["desktop", "phone"] as const) {
    const results = links.map((): Times[] => []);
    for (let run = 0; run < runs; run++)
      for (const [index, link] of links.entries()) results[index]?.push(await openFirstLab(browser, link, device));
    for (const name of ["click to prompt", "first output"] as const) {
      const samples = results.map((times) => times.map((time) => Math.round(time[name])));
      const [first = 0, second = 0] = samples.map(median);
      const medians = `${first} ms / ${second} ms = ${(first / second).toFixed(2)}`;
      console.log(
        `${device}, ${name}:`.padEnd(26),
        medians.padEnd(28),
        `(${samples.map((millis) => millis.join(" ")).join(" / ")})`,
      );
    }
  }
}

async function openFirstLab(browser: Browser, link: Link, device: keyof typeof DEVICES): Promise<Times> {
  const context = await browser.newContext({ ...DEVICES[device], serviceWorkers: "block" });
  const page = await context.newPage();
  link.isSlow = false;
  await page.goto(link.url + CHAPTER, { waitUntil: "networkidle" });
  link.isSlow = device === "phone";
  // Chromium cannot slow down a worker.
  if (link.isSlow) await (await context.newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: 4 });
  const lab = page.locator(`[data-lab="${LAB}"]`);
  await lab
    .locator(".button-main")
    .evaluate((button) => button.scrollIntoView({ block: "center", behavior: "instant" }));
  await lab.locator(".button-main:enabled").waitFor();
  // A build may ask for predictions first. They are answered without a pointer, which would start to load the lab.
  await lab
    .locator('input[value="not-sure"]')
    .evaluateAll((inputs: HTMLElement[]) => inputs.forEach((input) => input.click()));
  const marks = await page.evaluateHandle(recordMarks, PROMPT);
  const waitForMark = async (name: keyof Marks): Promise<number> =>
    Number(
      await (
        await page.waitForFunction(([recorded, mark]) => recorded[mark], [marks, name] as const, { polling: 100 })
      ).jsonValue(),
    );
  await page.waitForTimeout(1000);
  await lab.locator(".button-main")[device === "phone" ? "tap" : "click"]();
  const prompt = (await waitForMark("prompt")) - (await waitForMark("click"));
  await page.locator('[data-pane="terminal"]').evaluateAll((panes: HTMLElement[]) => panes[0]?.click());
  await page.locator(PROMPT).first().focus();
  await page.keyboard.type(COMMAND);
  await page.waitForTimeout(
    Math.max(0, READING_MILLIS - (await marks.evaluate(({ click = 0 }) => performance.now() - click))),
  );
  await page.keyboard.press("Enter");
  const output = (await waitForMark("output")) - (await waitForMark("enter"));
  await context.close();
  return { "click to prompt": prompt, "first output": Math.max(0, prompt - READING_MILLIS) + output };
}

/** Runs in the page. The prompt counts once the frame that shows it has been drawn. */
function recordMarks(prompt: string): Marks {
  const marks: Marks = {};
  let hasPrompt = false;
  addEventListener("click", ({ timeStamp }) => (marks.click ??= timeStamp), true);
  addEventListener("keydown", ({ key, timeStamp }) => key === "Enter" && (marks.enter ??= timeStamp), true);
  new MutationObserver(() => {
    if (document.querySelector(".xterm-rows")?.textContent.includes("created")) marks.output ??= performance.now();
    if (hasPrompt || document.querySelector(prompt) === null) return;
    hasPrompt = true;
    requestAnimationFrame(() => setTimeout(() => (marks.prompt = performance.now())));
  }).observe(document.body, { childList: true, subtree: true });
  return marks;
}

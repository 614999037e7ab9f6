// What a test does in Firefox and WebKit, which have none of Playwright's locators.
import { expect } from "@playwright/test";
import type { Browser } from "./other-browsers.ts";

/** Each function takes a CSS selector, and some also a text that the element must contain. */
export function controlsOf(browser: Browser) {
  /** An expression for the first such element, or null. */
  const find = (selector: string, text = ""): string =>
    `([...document.querySelectorAll(${JSON.stringify(selector)})]
      .find((element) => element.textContent.includes(${JSON.stringify(text)})) ?? null)`;
  // An expression fails while its page is being replaced.
  const poll = (expression: string) =>
    expect.poll(() => browser.evaluate(expression).catch(String), { message: expression });
  const waitFor = (selector: string, text?: string) => poll(`${find(selector, text)} !== null`).toBe(true);
  const expectText = (selector: string, text: string) => poll(`${find(selector)}?.textContent ?? ""`).toContain(text);

  const click = async (selector: string, text?: string): Promise<void> => {
    let point = { x: 0, y: 0 };
    // The page may still be scrolling, or have something else at that place.
    await expect(async () => {
      const found = await browser.evaluate(`((element) => {
        element.scrollIntoView({ block: "center", behavior: "instant" });
        const [{ x, y, width, height }] = element.getClientRects();
        const point = { x: Math.round(x + Math.min(12, width / 2)), y: Math.round(y + Math.min(12, height / 2)) };
        const isHit = element.contains(document.elementFromPoint(point.x, point.y));
        return JSON.stringify({ point, isReady: isHit && !element.disabled });
      })(${find(selector, text)})`);
      const before = point;
      const now = JSON.parse(String(found));
      point = now.point;
      expect(now, `${selector} ${text ?? ""}`).toEqual({ point: before, isReady: true });
    }).toPass({ intervals: [100], timeout: 60_000 });
    const presses = ["pointerDown", "pointerUp"].map((type) => ({ type, button: 0 }));
    await browser.perform({ type: "pointer", id: "mouse", actions: [{ type: "pointerMove", ...point }, ...presses] });
  };

  const type = (text: string): Promise<unknown> => {
    const actions = text.split("").flatMap((value) => ["keyDown", "keyUp"].map((kind) => ({ type: kind, value })));
    return browser.perform({ type: "key", id: "keyboard", actions });
  };

  /** Gives the page's file input a JSON file. */
  const chooseFile = async (text: string): Promise<void> => {
    await waitFor("input[type=file]:enabled");
    await browser.evaluate(`((input, transfer) => {
      transfer.items.add(new File([${JSON.stringify(text)}], "work.json"));
      input.files = transfer.files;
      return input.dispatchEvent(new Event("change", { bubbles: true }));
    })(${find("input[type=file]")}, new DataTransfer())`);
  };

  return { find, poll, waitFor, expectText, click, type, chooseFile };
}

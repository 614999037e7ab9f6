import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { oldBrowserScript } from "./old-browser.ts";

test.each([
  ["", []],
  ["delete Map.groupBy", ['"Old"']],
  ["delete HTMLElement.prototype.showPopover", ['"Old"']],
])("after `%s`, the page says %j", (change, expected) => {
  const shown: string[] = [];
  runInNewContext(`${change};${oldBrowserScript('"Old"')}`, {
    HTMLElement: { prototype: { showPopover() {} } },
    addEventListener: (_: string, listener: () => void) => listener(),
    document: {
      createElement: () => ({ setAttribute() {} }),
      body: { prepend: ({ textContent }: { textContent: string }) => shown.push(textContent) },
    },
  });
  expect(shown).toEqual(expected);
});

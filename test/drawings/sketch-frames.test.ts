import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { loadComponent } from "../../src/pictures/drawings/load.ts";
import { run } from "./play.ts";

test("a frame's title that is too long for a phone gets a second line", async () => {
  const snapshot = run("two-of-one-pod");
  const size = { width: 354, height: 240 };
  const props = {
    data: snapshot.pictures[0],
    options: {},
    snapshot,
    share: 1,
    size,
    speed: 0,
    onClick: () => undefined,
  };
  const html = renderToStaticMarkup(createElement(await loadComponent("writers"), props));
  expect(html).toMatch(/>worker-2:<\/text>.*>kubelet off<\/text>/);
});

// What the figures of the chapter on CNI draw.
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { boxOf } from "../../src/pictures/drawings/kit/canvas/canvas.tsx";
import { Drawing } from "../../src/pictures/drawings/network/plugboard/drawing.tsx";
import type { Plugboard } from "../../src/pictures/drawings/network/plugboard/model.ts";
import { fitPart } from "../../src/pictures/drawings/network/plugboard/parts.tsx";
import { resultOf, settingsOf } from "../../src/pictures/explorable/explorable-rules.ts";
import type { Values } from "../../src/runtime/protocol/explorable.ts";
import { run, specs } from "./play.ts";

function drawOnPhone(id: string, overrides: Values = {}): string {
  const spec = specs.get(id)!;
  const snapshot = run(id, overrides);
  return renderToStaticMarkup(
    createElement(Drawing, {
      data: snapshot.pictures[0] as Plugboard,
      options: {},
      snapshot,
      share: 1,
      size: boxOf(340, spec.pictures[0]!),
      speed: 0,
      controls: spec.controls,
      settings: settingsOf(spec, overrides),
      onClick: () => undefined,
    }),
  );
}

test.each(["two-routes", "an-agent-on-every-node", "wrapped-for-the-router", "connect-a-pod"])(
  "%s names its router on a phone",
  (id) => expect(drawOnPhone(id)).toContain(">router</text>"),
);

test("the calls keep their name on a phone", () => {
  expect(drawOnPhone("plugin-calls")).toContain(">ADD</text>");
});

test.each([true, false])("a default route before the address is refused, and stays on the shelf (veth: %s)", (veth) => {
  const settings = { veth, gateway: true };
  expect(drawOnPhone("connect-a-pod", settings)).toMatch(/<g (?=[^>]*"Default route)[^>]*aria-pressed="false"/);
  expect(drawOnPhone("connect-a-pod", settings)).toContain(">needs the address first<");
  const { text } = resultOf(specs.get("connect-a-pod")!, run("connect-a-pod", settings).values);
  expect(text).toContain("refuses the default route");
});

test.each([
  ["does not bring back a refused route", { address: false, gateway: true }, true],
  ["takes the route with it", { address: true, gateway: true }, false],
])("the address %s", (_, before, isFitted) => {
  expect({ ...before, ...fitPart("address", isFitted) }).toEqual({ address: isFitted, gateway: false });
});

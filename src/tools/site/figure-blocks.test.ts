import { expect, test } from "vitest";
import { placeFigures } from "./figure-blocks.ts";

const FIGURE = `kind: diagram
caption: A call.
alt: The client calls the server.
grid: [client, server]
boxes: { client: { label: Client }, server: { label: Server, tone: focus } }
arrows: [{ from: client, to: server }]`;

function place(value: string): unknown {
  const tree = { type: "root", children: [{ type: "code", lang: "figure", value, position: { start: { line: 7 } } }] };
  placeFigures()(tree, { path: "web.mdx" });
  return tree.children[0];
}

test("a figure block becomes an element", () => {
  expect(place(FIGURE)).toMatchObject({ name: "Figure" });
});

test.each([
  ["kind: diagram", "kind: chart", "kind must be one of diagram, sequence, timeline, fields"],
  ["label: Client", "label: 80", "figure.boxes.client.label must be text (quote a number)"],
  [
    "label: Client",
    "label: a, b",
    'figure.boxes.client has the unknown field "b" (quote a text that contains a comma)',
  ],
  ["tone: focus", "tone: red", "figure.boxes.server.tone must be one of plain, focus, good, bad, wait, leave"],
  ["{ label: Client }", "Client", "figure.boxes.client must be a mapping"],
  ["[client, server]", "client", "figure.grid must be a list"],
  ["grid: [client, server]", "", "figure.grid is missing"],
  ["to: server", "dashed: 1", "figure.arrows[0].to is missing; figure.arrows[0].dashed must be a boolean"],
])("%s → %s is refused with its place", (good, bad, message) => {
  expect(() => place(FIGURE.replace(good, bad))).toThrow(`web.mdx:7: ${message}`);
});

import { expect, test } from "vitest";
import { readContents } from "../site-data/book.ts";
import { endOutages, endParts, listPractice } from "./page-endings.ts";

const siteDir = process.cwd();

function ended(plugin: typeof endParts, page: string): readonly string[] {
  const tree = { children: [{ type: "mdxJsxFlowElement", name: "Quiz" }, { type: "thematicBreak" }] };
  plugin({ siteDir })(tree, { path: `docs/book/${page}.mdx` });
  return tree.children.map((node) => JSON.stringify(node));
}

test("only the last chapter of a part gets its incident, directly after the quiz", () => {
  const [first] = readContents(siteDir).parts;
  const [, heading, , links, rest] = ended(endParts, "configuration");
  expect(heading).toContain('"id":"incident"');
  expect(links).toContain(`"/incidents/?incident=${first?.incident}"`);
  expect(rest).toContain("thematicBreak");
  expect(ended(endParts, "services")).toHaveLength(2);
});

test("the last incident of the core path comes before its ending, and announces no end", () => {
  expect(ended(endParts, "first-week")[1]).toContain("Your turn on call");
  expect(ended(endParts, "real-cluster")).toHaveLength(2);
});

test("the subjects end with their incident", () => {
  expect(ended(endParts, "packet")[1]).toContain("End of the part");
  expect(ended(endParts, "cni")).toHaveLength(2);
});

test("an outage leads on to the chapter after the one that it follows", () => {
  expect(ended(endOutages, "outage-dashboards").at(-1)).toContain('"/monitoring/"');
  expect(ended(endOutages, "probes")).toHaveLength(2);
});

test.each([
  ["quiz", ["heading", "Quiz", "heading", "div", "heading"]],
  ["more-practice", ["heading", "Quiz", "div", "heading"]],
])("further practice follows the section %s, under one heading", (id, expected) => {
  const tree = {
    children: [{ type: "heading", data: { id } }, { type: "element", name: "Quiz" }, { type: "heading" }],
  };
  listPractice({ siteDir })(tree, { path: "docs/book/jobs.mdx" });
  expect(tree.children.map(({ name, type }) => name ?? type)).toEqual(expected);
  expect(JSON.stringify(tree.children.at(-2))).toContain("jobs/limited-job");
});

// The worker must not import a component, nor the page a reader, so each has a list of imports. This test writes both.
import { listDrawings } from "@workbook/labs";
import { existsSync, globSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { expect, test } from "vitest";

const views = Object.keys(listDrawings()).toSorted();
const HEAD =
  "// Generated from labs/format/pictures/formats.ts by `npm test -- src/pictures/drawings/register labs/format/pictures -u`.";

const directories = globSync("*/*/reader.ts", { cwd: import.meta.dirname }).map((path) =>
  dirname(path).replaceAll("\\", "/"),
);
const locate = (view: string): string => directories.find((path) => basename(path) === view) ?? view;
const keyOf = (view: string): string => (view.includes("-") ? `"${view}"` : view);
const readerOf = (view: string): string => `${view.replace(/-(\w)/g, (_, letter) => letter.toUpperCase())}Reader`;

test("the register has exactly the directories with a reader", () => {
  expect(directories.map((path) => basename(path)).toSorted()).toEqual(views);
});

test("the worker has every reader", async () => {
  const lines = [
    HEAD,
    ...views.map((view) => `import { ${readerOf(view)} } from "./${locate(view)}/reader.ts";`),
    "",
    "export const READERS: Readonly<Record<string, object>> = {",
    ...views.map((view) => `  ${keyOf(view)}: ${readerOf(view)},`),
    "};\n",
  ];
  await expect(lines.join("\n")).toMatchFileSnapshot("./readers.ts");
});

test("the page has every component", async () => {
  const drawn = views.filter((view) => existsSync(join(import.meta.dirname, locate(view), "drawing.tsx")));
  const lines = [
    HEAD,
    'import type { ReactNode } from "react";',
    'import type { DrawingProps } from "./contract.ts";',
    "",
    "type Load = () => Promise<{ readonly Drawing: (props: DrawingProps<never, never>) => ReactNode }>;",
    "",
    "export const COMPONENTS: Readonly<Record<string, Load>> = {",
    ...drawn.map((view) => `  ${keyOf(view)}: () => import("./${locate(view)}/drawing.tsx"),`),
    "};\n",
  ];
  await expect(lines.join("\n")).toMatchFileSnapshot("./components.ts");
});

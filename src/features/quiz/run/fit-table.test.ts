import { expect, test } from "vitest";
import { fitTable } from "./fit-table.ts";

const TABLE = ["NAME   RESTARTS     NODE", "web    1 (5s ago)   worker-1", "db     0            worker-2"];
const fitted = (output: readonly string[], width: number) => fitTable(output, width).map(({ text }) => text);

test("a table that fits, and output that is no table, stay as they are", () => {
  expect(fitted(TABLE, 28)).toEqual(TABLE);
  expect(fitted(["Name:   web   and more"], 5)).toEqual(["Name:   web   and more"]);
});

test("the gaps shrink before a column moves", () => {
  expect(fitted(TABLE, 26)[1]).toBe("web   1 (5s ago)  worker-1");
});

test("a column that does not fit continues below, beside the names and with the marks of its rows", () => {
  expect(fitTable(TABLE, 20).slice(3)).toEqual([
    { text: "NAME  NODE", source: 0 },
    { text: "web   worker-1", source: 1 },
    { text: "db    worker-2", source: 2 },
  ]);
});

test("a message below a table is not cut into cells", () => {
  const message = 'Error from server (NotFound): pods "api" not found';
  expect(fitted([...TABLE, message], 20)).toContain(message);
});

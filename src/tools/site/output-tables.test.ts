import { expect, test } from "vitest";
import { tableRowsIn } from "./output-tables.ts";

test.each([
  ["NAME    NOMINATED NODE\nhello   <none>", [0, 1]],
  ["pod/a created\nNAME   PORT(S)\n…\nweb    80/TCP\nerror: timed out", [1, 2, 3]],
  ["REASON   MESSAGE\nFailed   Failed to pull image", []],
  ["Name:     web\nStatus:   Running", []],
])("the rows of tables in %j are %j", (output, rows) => {
  expect(tableRowsIn(output)).toEqual(rows);
});

import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { evaluateNow } from "../../../workbench/worker/evaluate.ts";
import { warmUpGrader } from "./labs.ts";

test("a rehearsal plays the schedules of a check and changes nothing in it", () => {
  const id = "probes/slow-starter";
  const solution = labOf(id)?.solution ?? { files: {}, answers: {}, commands: [] };
  const before = evaluateNow(id, { submission: solution }).final;
  expect([...warmUpGrader(id)].length).toBeGreaterThan(before.schedules.run);
  expect(evaluateNow(id, { submission: solution }).final).toEqual(before);
});

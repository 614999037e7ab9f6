import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { gradeLab, warmUpGrader } from "./labs.ts";

test("a rehearsal plays the schedules of a check and changes nothing in it", () => {
  const id = "termination/deaf-pid-one";
  const solution = labOf(id)?.solution ?? { files: {}, answers: {}, commands: [] };
  const before = gradeLab(id, solution);
  expect([...warmUpGrader(id)].length).toBeGreaterThan(before.schedules.run);
  expect(gradeLab(id, solution)).toEqual(before);
});

import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { evaluateOrPlan, prepare } from "./check-handlers.ts";

test("a level that was prepared during the previous one is not prepared again", () => {
  expect([...prepare("termination/slow-proxy")]).not.toEqual([]);
  expect([...prepare("termination/slow-proxy")]).toEqual([]);
});

test("a real evaluation ends the warm-up, which can then be repeated", () => {
  const lab = "termination/get-it-killed";
  const warmUp = prepare(lab);
  warmUp.next();
  evaluateOrPlan({ lab, submission: labOf(lab)!.solution }, () => {}).next();
  expect([...warmUp]).toEqual([]);
  expect([...prepare(lab)]).not.toEqual([]);
});

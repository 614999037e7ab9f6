// The terminal lists the work that the grade counts, and work that an assignment does not ask for never lowers a grade.
import { expect, test } from "vitest";
import { desk } from "../cli/desk.ts";

test("a grade leaves out a level that is not assigned, which a download of all levels has", async () => {
  const { run, grade } = desk();
  await run("start components/undying-pod --assignment week");
  await run("start components/bind-two-pods week/components/bind-two-pods --solution");
  expect(await grade("week")).toMatchObject({
    code: 1,
    maxPoints: 1,
    invalid: [],
    error: expect.stringMatching(/week\/components\/bind-two-pods.* does not count/),
  });
});

test("a solved series is not everything if the assignment also has a quiz", async () => {
  const { run, copy } = desk();
  await run("start termination/series solved --solution");
  await run("start termination/series termination/quiz --assignment both");
  copy("solved/termination", "both/termination");
  expect((await run("list both")).out).toMatch(/8 of 9 solved[^]*○ .*\(quiz\)/);
  const { out } = await run("next both");
  expect(out).not.toContain("solved everything");
  expect(out).toContain("(termination/quiz)");
});

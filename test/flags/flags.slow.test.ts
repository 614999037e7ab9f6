// Every flag of every command changes what a user can observe, is reported as not simulated, or is listed with the reason why it changes nothing.
import { boot, workers } from "@workbook/engine";
import { beforeAll, describe, expect, test } from "vitest";
import { runSetUp, problemsOf, type ProgramUnderTest } from "./check.ts";
import { PROGRAMS } from "./programs.ts";
import { casesIn, exemptionsOf, readTable } from "./table.ts";

describe.each(Object.entries(PROGRAMS))("%s", (program, { boot: bootWorld, commands }) => {
  const table = readTable(program);
  let subject: ProgramUnderTest;
  beforeAll(() => {
    subject = { program, table, world: runSetUp(bootWorld(), table.setUp) };
  });

  test.each(commands.map((command) => [command.path, command] as const))("%s", (_, command) => {
    expect(problemsOf(subject, command)).toEqual([]);
  });

  test("the table names only declared flags, and has a case for each flag that is tested once", () => {
    const cases = Object.entries(table.commands).flatMap(([key, entry]) =>
      casesIn(entry.cases).map(({ flag }) => ({ flag, commands: new RegExp(`^(?:${key.replaceAll(", ", "|")})$`) })),
    );
    const undeclared = [...cases, ...exemptionsOf(table)].filter(
      (named) =>
        !commands.some(({ path, flags }) => named.commands.test(path) && flags.some(({ name }) => name === named.flag)),
    );
    expect(undeclared).toEqual([]);
    expect(cases.map(({ flag }) => flag)).toEqual(expect.arrayContaining([...(table.testedOnce ?? [])]));
  });
});

test.each([
  ["save-config", "", "has no case"],
  ["log-flush-frequency", "--log-flush-frequency=1s", "has no effect"],
  // This one reaches the server, which finds nothing to ignore.
  ["validate", "--validate=ignore", "has no effect"],
  ["output", "--output=mistake", "exits with 1"],
])("the check fails for --%s with the case '%s'", (name, cases, problem) => {
  const path = "create configmap";
  const subject = {
    program: "kubectl",
    table: { setUp: "", commands: { [path]: { target: "a", cases } } },
    world: boot(workers(1), { seed: 1 }),
  };
  expect(problemsOf(subject, { path, flags: [{ name, sample: `--${name}` }] })).toEqual([
    expect.stringContaining(problem),
  ]);
});

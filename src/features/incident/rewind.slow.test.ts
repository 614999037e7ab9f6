import { drawIncident } from "@workbook/labs";
import { expect, test } from "vitest";
import { dataFiles } from "../../lab-files/generated.ts";
import { enteredLines } from "../../runtime/protocol/command-log.ts";
import { startLocal } from "../../worker/local.ts";
import { rewindBefore } from "./rewind.ts";
import { writePostmortem } from "./worker/incidents.ts";

test("a rewind keeps the commands before the chosen one, also those of the same millisecond", async () => {
  const lab = drawIncident(dataFiles, { seed: 1, level: 1, cause: 4 });
  const session = startLocal(lab);
  let screen = "";
  session.listen((output) => (screen += output));
  session.command("sleep 100");
  session.interrupt();
  session.pass(1000);
  for (const line of ["echo one > one", "echo two > two", "kubectl create configmap three"]) session.command(line);
  const { timeline } = writePostmortem({
    lab,
    submission: { files: {}, answers: {}, commands: await session.typed() },
  });
  const listed = timeline.flatMap((entry) => (entry.kind === "command" ? [entry.line] : []));
  rewindBefore(session, listed.indexOf("echo two > two"), "back");
  expect(enteredLines(await session.typed())).toEqual(["sleep 100", "echo one > one"]);
  expect(session.state().frame?.replaced).toBeUndefined();
  session.command("echo found $(cat one two 2>/dev/null) only");
  expect(screen).toContain("found one only");
});

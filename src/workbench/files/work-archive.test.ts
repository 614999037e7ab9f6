import { labs } from "@workbook/labs";
import { strFromU8, unzipSync } from "fflate";
import { expect, test } from "vitest";
import { parseSubmission } from "../../cli/submission/submission.ts";
import { answerOf } from "../../cards/lab-cards.ts";
import { workArchive } from "./work-archive.ts";

test("`workbook grade` reads every lab's download as the answer that the page would grade", () => {
  for (const lab of labs) {
    const starter = lab.files.filter(({ isEditable }) => isEditable).map(({ path, text }) => [path, text] as const);
    const files = Object.fromEntries(starter.map(([path, text]) => [path, lab.solution.files[path] ?? text]));
    const answers = Object.fromEntries(Object.entries(lab.solution.answers).map(([id, one]) => [id, answerOf(one)]));
    const { commands } = lab.solution;
    const entries = Object.entries(unzipSync(workArchive(lab, { files, answers, commands })));
    const texts = entries.map(([name, bytes]) => [name.replace(`${lab.id}/`, ""), strFromU8(bytes)] as const);
    const read = parseSubmission({ path: "work", files: Object.fromEntries(texts), unreadable: new Map() }, undefined);
    expect.soft(read.lab).toBe(lab);
    expect.soft(read.submission, lab.id).toEqual({
      files,
      answers,
      commands,
    });
  }
});

test("a script is executable once it is unpacked", () => {
  const files = { "local/up.sh": "#!/bin/sh\n" };
  const zip = Buffer.from(workArchive({ id: "a/b", version: 1 }, { files, answers: {}, commands: [] }));
  const entry = zip.indexOf("PK\u0001\u0002");
  expect({ system: zip[entry + 5], mode: zip.readUInt16LE(entry + 40) }).toEqual({ system: 3, mode: 0o100_755 });
});

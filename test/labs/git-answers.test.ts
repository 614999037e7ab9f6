// An answer in a cloned repository: edits and commands keep their order through a reload, a link and a hand-in.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { unzipSync } from "fflate";
import { expect, onTestFinished, test } from "vitest";
import { type LocalSession, startLocal } from "../../src/worker/local.ts";
import { packMoment, unpackMoment } from "../../src/runtime/protocol/moment.ts";
import { workArchive } from "../../src/workbench/files/work-archive.ts";
import { runWorkbook } from "../cli/run-workbook.ts";

const LAB = "delivery/rename-a-kustomization";
const FILE = "library/cluster/library.yaml";

function enter(session: LocalSession, line: string, millis = 1000): void {
  session.command(line);
  session.pass(millis);
}

const textIn = (session: LocalSession): string => session.state().frame?.files[FILE] ?? "";

/** The server's commits, how the clone relates to them, and what is not committed. */
function historyIn(session: LocalSession): string {
  let output = "";
  const stop = session.listen((text) => (output += text));
  enter(session, "git fetch -q; git log --format='%H %s' origin/main; git status -sb");
  stop();
  return output;
}

async function gradeOf(commands: readonly string[]): Promise<number> {
  const directory = mkdtempSync(join(tmpdir(), "workbook-git-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const archive = workArchive({ id: LAB, version: 1 }, { files: {}, answers: {}, commands });
  for (const [path, bytes] of Object.entries(unzipSync(archive))) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), bytes);
  }
  return (await runWorkbook(directory, ["grade", LAB])).code;
}

test("two edits of one file, with a wait and a link between them, are graded as they happened", async () => {
  const first = startLocal(LAB);
  enter(first, "git clone https://git.workbook.example/library.git && cd library");
  const original = textIn(first);
  first.write(FILE, original.replace("prune: true", "prune: false"));
  enter(first, 'git commit -am "Stop pruning" && git push', 65_000);
  first.write(FILE, original.replace("name: test", "name: library"));

  const history = historyIn(first);
  expect(history).toMatch(
    /[\da-f]{40} Stop pruning\s+[\da-f]{40} [^]*main\.\.\.origin\/main\s+M cluster\/library.yaml/,
  );
  const link = await packMoment((await first.moment({ isShared: true }))!);
  const second = startLocal(LAB, {}, await unpackMoment(link));
  expect(historyIn(second)).toBe(history);
  expect(textIn(second)).toMatch(/name: library\n {2}namespace[^]*prune: true/);
  enter(second, "git commit -am Rename && git push");
  const commands = await second.typed();

  const withoutWaiting = commands.filter((line) => !line.startsWith("sleep "));
  expect([await gradeOf(commands), await gradeOf(withoutWaiting)]).toEqual([0, 1]);
});

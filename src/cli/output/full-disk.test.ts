// Every write is whole or absent, and a command that was interrupted can be run again.
import { globSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { directoryWith } from "../../../test/drill/directory.ts";
import { appendLines } from "../cluster-shell/draft.ts";

const disk = vi.hoisted(() => ({ writesLeft: Infinity }));

vi.mock(import("node:fs"), async (original) => {
  const fs = await original();
  const writeOrFail: typeof fs.writeFileSync = (file, content, options) => {
    if (disk.writesLeft-- > 0) return fs.writeFileSync(file, content, options);
    fs.writeFileSync(file, Buffer.from(content as string).subarray(0, 9), options);
    throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
  };
  return { ...fs, writeFileSync: writeOrFail };
});
vi.mock(import("../exercises/quiz-situation.ts"), () => ({ situationText: () => [] }));
vi.mock(import("../play/watch.ts"), () => ({ playCourse: () => Promise.resolve(0) }));

afterEach(() => void (disk.writesLeft = Infinity));

const NO_SPACE = { code: 2, error: expect.stringContaining("cannot be written: no space left") };

function filesIn(home: string): Record<string, string> {
  const names = globSync(["**/*", "**/.*"], { cwd: home }).filter((name) => statSync(join(home, name)).isFile());
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(home, name), "utf8")]));
}

async function runWithRoomFor(writes: number, home: string, line: string) {
  disk.writesLeft = writes;
  const result = await runWorkbook(home, line.split(" "));
  disk.writesLeft = Infinity;
  return result;
}

test.each(["start termination/series work", "play termination work"])("`%s` can be run again", async (line) => {
  const [whole, home] = [directoryWith({}), directoryWith({})];
  await runWithRoomFor(Infinity, whole, line);
  expect(await runWithRoomFor(7, home, line)).toMatchObject(NO_SPACE);
  expect(filesIn(whole)).toMatchObject(filesIn(home));
  expect(await runWithRoomFor(Infinity, home, line)).toMatchObject({ code: 0 });
  expect(filesIn(home)).toEqual(filesIn(whole));
  // A killed process cannot take back what it has written.
  rmSync(join(home, "work/termination/save-the-requests/web.yaml"));
  expect(await runWithRoomFor(Infinity, home, line)).toMatchObject({ code: 0 });
  expect(filesIn(home)).toEqual(filesIn(whole));
});

test("an earlier report, a lock file and a script stay whole", async () => {
  const home = directoryWith({ "commands.sh": "kubectl get pods\n" });
  const grade = "grade work --output report.txt";
  for (const line of ["start first-steps/quiz --assignment work", grade]) await runWithRoomFor(Infinity, home, line);
  const lock = join(home, "workbook.lock.json");
  writeFileSync(lock, readFileSync(join(home, "work/workbook.lock.json"), "utf8").replace(/[\da-f]{8}"/, '00000000"'));
  const before = filesIn(home);
  for (const line of [grade, "lock"]) expect(await runWithRoomFor(0, home, line), line).toMatchObject(NO_SPACE);
  disk.writesLeft = 0;
  expect(() => appendLines(join(home, "commands.sh"), ["kubectl delete pod web --force"])).toThrow("no space");
  expect(filesIn(home)).toEqual(before);
});

test("`lock` updates the copies of a teacher's own work together with the lock file, or not at all", async () => {
  const home = directoryWith({
    "labs/basics/quiz.yaml": "word: { kind: text, right: [old] }\n",
    "labs/basics/text/en.yaml":
      "title: Basics\nquiz:\n  word: { stem: Name it., explanations: { right: Yes., wrong: No. } }\n",
  });
  for (const line of ["new labs/mine", "start custom/mine custom/basics --labs labs --assignment week"])
    expect(await runWithRoomFor(Infinity, home, line)).toMatchObject({ code: 0 });
  writeFileSync(join(home, "labs/basics/quiz.yaml"), "word: { kind: text, right: [new] }\n");
  writeFileSync(join(home, "labs/mine/task.md"), "# Another task\n\nDo it.\n");
  writeFileSync(join(home, "week/.labs/mine/start/stale.yaml"), "");
  const copies = () => filesIn(join(home, "week/.labs"));
  const state = () => [filesIn(home), copies(), readdirSync(join(home, "week/.labs"))];
  const before = state();
  const update = (writes: number) => runWithRoomFor(writes, home, "lock week/workbook.lock.json --labs labs");
  // There is one write for each copy but the stale one, and one for the lock file.
  const writes = Object.keys(copies()).length;
  for (let room = 0; room < writes; room++) {
    expect(await update(room)).toMatchObject(NO_SPACE);
    expect(state()).toEqual(before);
  }
  expect(await update(writes)).toMatchObject({ code: 0 });
  expect(copies()[join("mine", "task.md")]).toBe("# Another task\n\nDo it.\n");
  expect(Object.keys(copies())).toHaveLength(writes - 1);
});

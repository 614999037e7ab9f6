import { expect, test } from "vitest";
import { choosePaper, gradePaper, openSheet, startExam } from "./exams.ts";
import type { FromWorker } from "../../../runtime/protocol/protocol.ts";

function terminal(lab: string, work?) {
  const posted: FromWorker[] = [];
  const host = startExam({ kind: "start", lab, files: {}, hostState: work }, (message) => posted.push(message));
  const type = (line: string) => {
    const { ended } = posted.findLast((message) => message.kind === "frame")!.frame;
    const from = posted.length;
    host!.receive({ kind: "command", line });
    const frames = posted.slice(from).filter((message) => message.kind === "frame");
    expect(frames.at(-1)!.frame.ended).toBe(ended + 1);
    expect(frames.flatMap(({ logAdded }) => logAdded)).toEqual([]);
    return frames.map(({ output }) => output).join("") + frames.at(-1)!.frame.prompt;
  };
  return { host: host!, type, posted };
}

test("a paper is sat through one terminal, continued in another worker, and graded", () => {
  const { sheet } = openSheet(choosePaper({ exam: "cka", domain: "storage", seed: 1 }));
  const [one, two] = sheet.tasks.map(({ host }) => host);
  const first = terminal(sheet.id);
  expect(first.type(`ssh ${one}`)).toBe(`learner@${one}$ `);
  expect(first.type("k create configmap mine; history")).toMatch(
    /created\n +1 {2}k create configmap mine; history\nlearner/,
  );
  expect(first.type(`ssh ${two}`)).toContain("only from base");
  expect(first.type("exit")).toBe(`logout\nConnection to ${one} closed.\nlearner@base$ `);
  first.type(`ssh ${two}`);
  expect(first.type("k get configmap mine")).toContain("NotFound");
  first.type("exit");
  first.host.pass(20_000, () => true);
  first.type(`ssh ${one}`);
  expect(first.type("k get configmap mine")).toMatch(/ 2\ds\n/);
  const heard = first.posted.length;
  first.host.receive({ kind: "seek", at: 0 });
  first.host.receive({ kind: "skip", how: "second" });
  expect(first.posted).toHaveLength(heard);

  const second = terminal(sheet.id, JSON.parse(JSON.stringify(first.host.work())));
  second.type(`ssh ${one}`);
  expect(second.type("k get configmap mine -o name")).toContain("configmap/mine");
  const grade = (attempts) => gradePaper({ id: sheet.id, attempts }, () => {}).result;
  for (const line of grade([]).tasks[0].solution) second.type(line);
  const work = second.host.work();
  expect(work[1].commands).toContain("k get configmap mine");
  expect(grade(work.map(({ commands }) => ({ commands, seconds: 30 })))).toMatchObject({ percent: 50, seconds: 60 });
});

test("a damaged paper and an unknown exam fail with a sentence", () => {
  expect(terminal("paper/cka.x.y").posted).toEqual([{ kind: "failed", message: expect.stringContaining("mistyped") }]);
  expect(() => choosePaper({ exam: "x", seed: 1 })).toThrow("no exam");
});

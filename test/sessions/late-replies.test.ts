// A second move, or a failure, while the worker is still busy with the first.
import { labOf } from "@workbook/labs";
import { expect, onTestFinished, test, vi } from "vitest";
import { isQuestion, listSteps } from "../../src/features/lab/model/steps/steps.ts";
import { choosePresentation } from "../../src/features/lab/reply/presentation.ts";
import { openLiveLab } from "../labs/live-lab.ts";

async function open(id: string) {
  const lab = labOf(id)!;
  const live = openLiveLab(lab);
  onTestFinished(live.close);
  await live.finish();
  const solve = (suffix = "") => {
    for (const [path, text] of Object.entries(lab.solution.files)) live.sync.write(path, text + suffix);
    live.loop.gradeFiles();
  };
  return { ...live, lab, solve };
}

test("a picture that arrives after the learner has gone back to the first step is dropped", async () => {
  const { card, loop, remote, finish } = await open("probes/slow-starter");
  const [first, { key }] = [loop.state().position.current!.id, loop.state().picture!];
  const redraw = vi.spyOn(remote, "redraw");
  for (const { id } of listSteps(card)) loop.choose({ chosen: id });
  loop.choose({ chosen: first });
  await finish();
  const state = loop.state();
  expect(redraw).toHaveBeenCalled();
  expect([
    state.picture!.key,
    choosePresentation({ card, state, position: state.position, live: null }).isDrawing,
  ]).toEqual([key, false]);
});

test("an evaluation that fails ends the win, so that its error shows", async () => {
  const { loop, remote, solve, finish } = await open("probes/frozen-shop");
  solve();
  await finish();
  expect(loop.state().isWon).toBe(true);
  vi.spyOn(remote, "evaluate").mockResolvedValue({ kind: "failed", message: "stopped" });
  solve("# more\n");
  await finish();
  expect(loop.state()).toMatchObject({ isWon: false, error: "stopped" });
});

test("a drawing that failed is asked for again when its answer returns", async () => {
  const { loop, remote, solve, finish } = await open("probes/frozen-shop");
  const { evaluate } = remote;
  vi.spyOn(remote, "evaluate").mockImplementationOnce(async (request) => ({
    ...(await evaluate(request)),
    drawing: { kind: "error", message: "offline" },
  }));
  for (const suffix of ["", "# more\n", ""]) {
    solve(suffix);
    await finish();
  }
  expect(loop.state().picture?.run).toBeDefined();
});

test("an answer is graded while the learner's cluster is busy", async () => {
  const { loop, lab, remote, answer, finish } = await open("glossary/grand-trace");
  vi.spyOn(remote, "seen").mockReturnValue(new Promise(() => {}));
  answer(lab.solution.answers);
  await finish();
  expect(loop.state().result?.isSolved).toBe(true);
});

test("a command is graded with what it has printed, without another call to the learner's cluster", async () => {
  const { remote, type, finish } = await open("install/repair-a-cluster");
  const seen = vi.spyOn(remote, "seen");
  const evaluate = vi.spyOn(remote, "evaluate");
  type("kubectl get replicasets");
  await finish();
  expect(evaluate.mock.calls[0]?.[0].picture?.seen).toMatchObject([{ command: "kubectl get replicasets" }]);
  expect(seen).not.toHaveBeenCalled();
});

test("a step counts as gained although a second command followed at once", async () => {
  const { card, lab, remote, type, deliver, grades, finish } = await open("controllers/quarantine-a-pod");
  const settle = vi.spyOn(remote, "settle");
  for (const line of lab.solution.commands.slice(0, -1)) type(line);
  await finish();
  for (const line of [lab.solution.commands.at(-1)!, "kubectl create configmap note"]) type(line);
  await deliver();
  while (grades.length > 0) {
    grades.shift()!();
    await deliver();
  }
  const steps = listSteps(card).filter((step) => !isQuestion(step));
  expect(settle.mock.calls.flat(2)).toEqual(expect.arrayContaining([...steps.at(-1)!.checks]));
});

test("a question stays chosen if it is answered while the files are tried", async () => {
  const { card, lab, loop, answer, solve, deliver, grades } = await open("pods/shared-memory");
  const chosen = listSteps(card).find(isQuestion)!.id;
  solve();
  loop.choose({ chosen });
  answer(lab.solution.answers);
  await deliver();
  while (grades.length > 0) {
    grades.shift()!();
    await deliver();
  }
  expect(loop.state().choices.chosen).toBe(chosen);
});

import { describeFailure, labOf, type Report, starterOf, type Submission } from "@workbook/labs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { bindPicture } from "../../src/features/lab/model/editing/bindings.ts";
import { drawingOf } from "../../src/features/lab/reply/choose-run.ts";
import { choosePresentation } from "../../src/features/lab/reply/presentation.ts";
import { drawCheck } from "../../src/pictures/worker/lab-picture/serve.ts";
import { evaluateNow } from "../../src/workbench/worker/evaluate.ts";
import { type LiveLab, openLiveLab } from "../labs/live-lab.ts";

const moves = fc.array(
  fc.tuple(fc.constantFrom("type", "drag", "drag", "command", "command", "end", "reply", "reply"), fc.nat(7)),
  { minLength: 12, maxLength: 18 },
);

/** The page shows what a grade of this answer alone would give. */
function expectOneAnswer({ card, loop }: LiveLab, expected: (submission: Submission) => Report) {
  const state = loop.state();
  const { result, position } = state;
  if (result === undefined) return;
  const { run, reply, isOld, isUnknown, isDrawing } = choosePresentation({ card, state, position, live: undefined });
  const { failure } = position;
  expect([result.report, isDrawing]).toEqual([expected(result.submission), false]);
  const isRefused = failure?.reason === "hand-in-failed";
  expect([isOld, isUnknown]).toEqual([isRefused && run !== undefined, isRefused]);
  if (isRefused) return;
  const drawn = drawCheck(card.id, { submission: result.submission, failure });
  expect(drawingOf(run, undefined)?.snapshot).toEqual((drawn.drawing ?? drawn.after).snapshot);
  if (failure !== undefined && state.gesture?.kind !== "typing")
    expect(reply.text).toContain(describeFailure(card.words, failure, card.phrases));
}

test.each(["probes/frozen-shop", "cni/there-and-back"])(
  "%s shows the goals, sentence and picture of one answer, and ends with the last",
  async (id) => {
    const lab = labOf(id)!;
    const [[path, starter] = []] = Object.entries(starterOf(lab).files);
    const lines = ["kubectl get pods", "ssh worker-1 ip route del default", ...lab.solution.commands];
    const reports = new Map<string, Report>();
    const expected = (submission: Submission) => {
      const key = JSON.stringify(submission);
      return reports.get(key) ?? reports.set(key, evaluateNow(id, { submission }).final).get(key)!;
    };
    const shownAnswers = new Set<Submission | undefined>();
    const property = fc.property(moves, async (steps) => {
      const live = openLiveLab(lab);
      const { card, loop, sync, grades } = live;
      const write = (text: string) => {
        sync.write(path, text);
        loop.gradeFiles();
      };
      const type = (choice: number) => {
        loop.setGesture("typing");
        write([`${starter}  half: [`, lab.solution.files[path], `${starter}\n`][choice % 3]);
      };
      const drag = (choice: number) => {
        loop.setGesture("dragging");
        const { controls = {}, onSet } = bindPicture(card, {}, { text: sync.files()[path], write });
        for (const [name, { min }] of Object.entries(controls)) onSet(name, min + choice);
      };
      const command = (choice: number) => live.type(lines[choice % lines.length]);
      const perform = {
        ...(lab.takesCommands ? { type: command, drag: command, command } : { type, drag, command: drag }),
        end: () => loop.setGesture(undefined),
        // An abandoned evaluation may still reply, after a later one.
        reply: (choice: number) => grades.splice(choice % (grades.length || 1), 1)[0]?.(),
      };
      for (const [move, choice] of steps) {
        perform[move](choice);
        await live.deliver();
        expectOneAnswer(live, expected);
        shownAnswers.add(loop.state().result?.submission);
      }
      perform.end();
      await live.finish();
      expectOneAnswer(live, expected);
      expect([loop.state().result?.submission, loop.state().isOutdated]).toEqual([live.work(), false]);
      for (const { graded, present: work } of live.stored.grades) expect(graded).toEqual(work);
      live.close();
    });
    await fc.assert(property, { seed: 1, numRuns: 6, endOnFailure: true });
    expect(shownAnswers.size).toBeGreaterThan(12);
  },
);

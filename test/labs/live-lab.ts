// A lab's loop with the worker's real host, in the test's thread. Messages and grades arrive only when the test delivers them.
import { type Lab, labs, pointsOf, type Report, type Submission, words } from "@workbook/labs";
import { benchCard } from "../../src/cards/lab-cards.ts";
import { LabLoop } from "../../src/features/lab/model/loop/loop.ts";
import { selectSubmission } from "../../src/features/lab/model/grade/submission.ts";
import { chooseReply } from "../../src/features/lab/reply/choose-reply.ts";
import type { ReplyContext } from "../../src/features/lab/reply/reply.ts";
import type { BenchCard } from "../../src/runtime/protocol/card.ts";
import type { Session } from "../../src/runtime/protocol/session.ts";
import { startAutosave } from "../../src/runtime/storage/autosave.ts";
import type { SavedMoment } from "../../src/runtime/storage/moment-store.ts";
import { givenFilesOf } from "../../src/workbench/files/lab-files.ts";
import { syncLabFiles } from "../../src/workbench/session/use-files.ts";
import { startLocal } from "../../src/worker/local.ts";

/** What outlasts a reload. */
export interface Stored {
  files: Submission["files"];
  answers: Submission["answers"];
  cluster?: SavedMoment;
  /** Each grade that was stored, with the work at that moment. */
  readonly grades: { report: Report; graded: Submission; present: Submission }[];
}

export type LiveLab = ReturnType<typeof openLiveLab>;

export function openLiveLab(
  lab: Lab,
  stored: Stored = { files: {}, answers: {}, grades: [] },
  texts = words,
  precomputed?: BenchCard["precomputed"],
) {
  const card: BenchCard = { ...benchCard(lab, texts, pointsOf(lab), labs), precomputed };
  const local = startLocal(lab.id, stored.files, stored.cluster?.moment);
  const messages: (() => void)[] = [];
  /** Each finishes one grade, oldest first. None is ever cancelled. */
  const grades: (() => void)[] = [];
  const transcript = { text: "" };
  local.listen((output) => (transcript.text += output));
  const session: Session = {
    ...local,
    write: (...args) => void messages.push(() => local.write(...args)),
    undo: (...args) => void messages.push(() => local.undo(...args)),
    rewind: (...args) => void messages.push(() => local.rewind(...args)),
    settle: (...args) => void messages.push(() => local.settle(...args)),
    evaluate: (...args) => new Promise((resolve) => void grades.push(() => resolve(local.evaluate(...args)))),
  };
  const type = (line: string) => void messages.push(() => local.command(line));
  const given = givenFilesOf(card);
  const sync = syncLabFiles(session, { given, saved: stored.files });
  const work = () =>
    selectSubmission(card, { files: sync.files(), answers: stored.answers, commands: local.state().frame!.typed });
  const loop = new LabLoop({ card, session, sync, type, answers: stored.answers });
  const autosave = startAutosave({
    session,
    transcript,
    moment: local.moment,
    store: (saved) => (stored.cluster = saved),
  });
  const stops = [
    autosave.stop,
    sync.connect(),
    sync.subscribe(() => (stored.files = work().files)),
    loop.connect(({ submission }, report) => stored.grades.push({ report, graded: submission, present: work() })),
  ];
  // The page gets its first frame after it has subscribed.
  local.catchUp(0);
  const deliver = async () => {
    for (let message = messages.shift(); message !== undefined; message = messages.shift()) {
      message();
      while (local.state().status === "ready" && local.state().frame?.lastCommand === "running") local.pass(1000);
    }
    await new Promise(setImmediate);
  };
  const position = () => loop.state().position;
  return {
    card,
    loop,
    sync,
    session: local,
    /** What the loop calls. */
    remote: session,
    stored,
    grades,
    transcript,
    type,
    work,
    deliver,
    position,
    answer: (answers: Submission["answers"]) => loop.answer((stored.answers = answers)),
    reaction: (scene: Partial<ReplyContext> = {}) =>
      chooseReply({
        card,
        state: loop.state(),
        position: position(),
        showsRun: false,
        hasQuestionMark: false,
        ...scene,
      }),
    /** Delivers every message, and each grade that the loop still waits for. */
    finish: async () => {
      await new Promise(setImmediate);
      while (messages.length + grades.length > 0) {
        await deliver();
        grades.splice(0).at(-1)?.();
        await new Promise(setImmediate);
      }
    },
    close: () => stops.forEach((stop) => stop()),
  };
}

// The engine worker's entry point. It runs a lab in real time, or serves one-off requests such as a check.
import { bootedWorld } from "../workbench/worker/boot.ts";
import { serveDrill } from "../features/drill/worker/serve.ts";
import { serve } from "../pictures/worker/explorable/serve.ts";
import { createHost } from "../workbench/worker/host.ts";
import { serveIncident } from "../features/incident/worker/incidents.ts";
import { drawCheck } from "../pictures/worker/lab-picture/serve.ts";
import { beginCheck, findLab, observedIn, warmUpGrader, runBelief, runCheck } from "../runtime/simulation/labs/labs.ts";
import { planCheck, playBatch, resumeCheck } from "../runtime/simulation/labs/stage-check.ts";
import { serveYear } from "../features/project/worker/year.ts";
import { setLoadNotices } from "../runtime/simulation/load-recovery.ts";
import { startClock } from "./pace.ts";
import { translationFor } from "../runtime/simulation/page-language.ts";
import { catchLoadFailure, hasLoadFailed } from "../runtime/simulation/parts.ts";
import type { CheckRequest, FromWorker, ToWorker } from "../runtime/protocol/protocol.ts";
import { readAlong } from "../features/book/worker/read-along.ts";
import { completeAnswer, serveJudge } from "../features/quiz/worker/serve.ts";
import { warmUp } from "./warm-up.ts";
import { withExams } from "../features/exam/worker/with-exams.ts";

const host = withExams(
  createHost(post, () => translationFor("replays")),
  post,
  () => translationFor("generated"),
);

/** The time limit for warming up the grader. */
const GRADER_WARM_UP_MILLIS = 2000;

/**
 * Drops messages after a part has failed to load, because a `catch` may have turned that failure into a wrong result.
 * `attempt` reports the failure instead.
 */
function post(message: FromWorker): void {
  if (!hasLoadFailed()) self.postMessage(message);
}

/** A load failure that no host has recovered from. It may have left anything half done, so it is the answer to every later message. */
let fatal: Error | undefined;

function attempt(action: () => void): void {
  try {
    fatal ??= catchLoadFailure(action);
    if (fatal !== undefined) throw fatal;
  } catch (error) {
    post({ kind: "failed", message: String(error) });
  }
}

self.addEventListener("message", ({ data }: MessageEvent<ToWorker>) => attempt(() => receive(data)));

function receive(message: ToWorker): void {
  // The `start` that follows tries again, and reports a failure.
  if (message.kind === "boot") return void catchLoadFailure(() => bootedWorld(findLab(message.lab)));
  if (message.kind === "prepare") return prepareForCheck(message.lab);
  if (message.kind === "check") return serveCheck(message);
  if (message.kind === "play")
    return post({ kind: "played", played: playBatch(message.lab, message.submission, message.schedules) });
  if (message.kind === "draw")
    return post({
      kind: "drawn",
      id: message.id,
      drawing: drawCheck(message.lab, message.request, message.seen),
    });
  if (message.kind === "judge") return post({ kind: "judged", judged: serveJudge(message.run, message.answer) });
  if (message.kind === "complete-answer")
    return post({ kind: "completed", id: message.id, completion: completeAnswer(message.run, message.text) });
  if (message.kind === "believe") return serveMisconception(message);
  if (message.kind === "read") return serveReadAlong(message);
  if (message.kind === "explore") return post({ kind: "explored", id: message.id, snapshot: serve(message.ask) });
  if (message.kind === "incident")
    return post({ kind: "incident", id: message.id, answer: serveIncident(message.ask, translationFor("generated")) });
  if (message.kind === "drill")
    return serveDrill(message.ask, (answer) => post({ kind: "drill", id: message.id, answer }));
  if (message.kind === "year")
    return serveYear(message.ask, (answer) => post({ kind: "year", id: message.id, answer }));
  forwardToHost(message);
}

/** What remains of the warm-up. It takes one step in each frame, until the learner uses the cluster. */
let warming: Generator<void> | undefined;

const USER_ACTIONS: ReadonlySet<ToWorker["kind"]> = new Set(["command", "follow", "demonstrate", "pace"]);

function forwardToHost(message: ToWorker): void {
  if (USER_ACTIONS.has(message.kind)) warming = undefined;
  host.receive(message);
  if (message.kind !== "start") return;
  setLoadNotices(message.loadNotices);
  if (!message.lab.startsWith("paper/")) warming = warmUp(message.lab);
  startClock({ ...host, pass });
}

function pass(millis: number, budget: () => boolean): void {
  if (fatal !== undefined) return;
  attempt(() => host.pass(millis, budget));
  // The warm-up is optional, so a part that it lacks is no failure.
  attempt(() => catchLoadFailure(() => warming?.next()));
}

/** Warms up the grader in small steps, so that a real check can interrupt it. */
function prepareForCheck(lab: string): void {
  const warmUpSteps = warmUpGrader(lab);
  const until = performance.now() + GRADER_WARM_UP_MILLIS;
  const nextStep = (): void => {
    if (newestCheck !== undefined || performance.now() > until) return;
    attempt(() => {
      if (warmUpSteps.next().done !== true) setTimeout(nextStep);
    });
  };
  nextStep();
}

let newestCheck: CheckRequest | undefined;

/** A check reads the page's messages this often, so that a newer one ends it, and a drawing need not wait for it. */
const CHECK_SLICE_MILLIS = 60;

function serveCheck(request: CheckRequest): void {
  newestCheck = request;
  const steps = checkInSteps(request);
  const nextSlice = (): void => {
    if (newestCheck !== request) return;
    const until = performance.now() + CHECK_SLICE_MILLIS;
    while (performance.now() < until) if (steps.next().done === true) return;
    setTimeout(attempt, 0, nextSlice);
  };
  // A newer request may already be waiting.
  setTimeout(attempt, 0, nextSlice);
}

function* checkInSteps({ id, lab, submission, cores, played }: CheckRequest): Generator<void, void> {
  const before = performance.now();
  try {
    if (cores !== undefined && findLab(lab).stage !== undefined)
      return post({ kind: "plan", id, plan: planCheck(lab, cores) });
    const begun = played === undefined ? beginCheck(lab, submission) : resumeCheck(lab, submission, played);
    const report = yield* runCheck(begun, (share, runs, interim) => post({ kind: "share", id, share, runs, interim }));
    const observed = observedIn(lab);
    post({ kind: "checked", id, checked: { kind: "report", report, observed, millis: performance.now() - before } });
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    post({ kind: "checked", id, checked: { kind: "failed", message: text } });
  }
}

function serveMisconception({ id, lab, submission, belief }: Extract<ToWorker, { kind: "believe" }>): void {
  try {
    post({ kind: "believed", id, believed: runBelief(lab, submission, belief) });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    post({ kind: "believed", id, believed: { kind: "failed", message } });
  }
}

function serveReadAlong({ id, chapter, steps }: Extract<ToWorker, { kind: "read" }>): void {
  try {
    post({ kind: "read", id, read: readAlong(chapter, steps) });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    post({ kind: "read", id, read: { kind: "failed", message } });
  }
}

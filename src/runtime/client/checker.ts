import type { PlayedSchedule, Submission } from "@workbook/labs";
import { noticesText } from "../../text/notices.ts";
import { workerText } from "../../text/worker.ts";
import type { Reply } from "../protocol/calls.ts";
import { isLoadFailure } from "../protocol/load-failure.ts";
import type { EvaluationOutcome, EvaluationRequest, OnProgress, RunResults } from "../protocol/evaluation.ts";
import type { GradedStart } from "../protocol/protocol.ts";
import type { Session } from "../protocol/session.ts";
import type { EngineWorker } from "./engine-worker.ts";
import { newWorker, returnWorker } from "./new-worker.ts";

export interface Checker extends Pick<Session, "evaluate" | "redraw"> {
  /** This call and the later ones wait for `start`. */
  readonly prepareCheck: (submission: Submission, start?: Promise<GradedStart>) => void;
  readonly cancel: () => void;
  readonly lend: () => void;
  /** Loads and compiles what the lab's first check needs. */
  readonly warmUp: () => void;
  readonly prepare: (lab: string) => void;
  /** Returns the worker, if there is one. */
  readonly detach: () => EngineWorker | undefined;
}

/** The longest that a check may make no progress. The command line allows 5 s of CPU, and a phone is slower. */
const CHECK_SECONDS_MAX = 60;

/** By this time the editor and the views have loaded, and few learners have an answer yet. */
const WARM_UP_DELAY_MILLIS = 20_000;

/**
 * Grades submissions in a dedicated worker. The worker starts ahead of the first check and is reused, so later checks
 * run on warm code.
 */
export function createChecker(lab: string, shouldWarmUp = true): Checker {
  let worker: EngineWorker | undefined;
  let running: AbortController | undefined;
  let lastRuns: RunResults = [];
  let isWarm = !shouldWarmUp;
  let preparation = Promise.resolve();
  const ownWorker = (): EngineWorker => (worker ??= newWorker());
  const warmUp = (): void => {
    if (!isWarm && running === undefined) void ownWorker().call("prepare", lab);
    isWarm = true;
  };
  const warmUpTimer = shouldWarmUp ? setTimeout(warmUp, WARM_UP_DELAY_MILLIS) : undefined;

  const evaluate: Checker["evaluate"] = async (request, listener) => {
    running?.abort();
    const controller = (running = new AbortController());
    const onProgress: OnProgress = (progress) => {
      lastRuns = progress.runs;
      listener?.(progress);
    };
    const options = { signal: controller.signal, previous: lastRuns, onProgress };
    let reply = await grade(ownWorker(), { lab, ...request }, options);
    // A drawing that cannot be downloaded must not cost the grade.
    if (reply.kind === "failed" && isLoadFailure(reply.message) && request.picture !== undefined) {
      reply = await grade(ownWorker(), { lab, submission: request.submission }, options);
      const drawing = { kind: "error", message: noticesText.checkNotLoaded() } as const;
      if (reply.kind === "done" && reply.value.kind === "evaluated")
        reply = { kind: "done", value: { ...reply.value, drawing } };
    }
    if (running === controller) running = undefined;
    // The first evaluation is that of the opening, after which the learner reads the task.
    if (reply.kind === "done") warmUp();
    return outcomeOf(reply);
  };

  return {
    evaluate,
    redraw: async (request, seen) => {
      const reply = await ownWorker().call("redraw", { lab, request, seen }, { secondsMax: CHECK_SECONDS_MAX });
      return reply.kind === "done" ? reply.value : undefined;
    },
    prepareCheck: (submission, start) => {
      // The worker remembers one history of commands, which the warm-up would replace with the solution's.
      isWarm = true;
      const own = ownWorker();
      // The other worker takes seconds to simulate the start.
      if (start !== undefined) void own.call("load", lab);
      preparation = preparation.then(async () => {
        void own.call("prepareCheck", { lab, submission, start: await start }, { secondsMax: CHECK_SECONDS_MAX });
      });
    },
    cancel: () => running?.abort(),
    lend: () => {
      if (running !== undefined || worker === undefined) return;
      returnWorker(worker);
      worker = undefined;
    },
    warmUp,
    prepare: (next) => void worker?.call("prepare", next),
    detach: () => {
      clearTimeout(warmUpTimer);
      running?.abort();
      const own = worker;
      worker = undefined;
      return own;
    },
  };
}

/** The worker answers for a stage of a project with a plan, whose days several workers then play. */
async function grade(
  first: EngineWorker,
  answer: EvaluationRequest & { readonly lab: string },
  {
    signal,
    previous,
    onProgress,
  }: {
    signal: AbortSignal;
    previous: RunResults;
    onProgress: OnProgress;
  },
): Promise<Reply<EvaluationOutcome>> {
  const limits = { signal, secondsMax: CHECK_SECONDS_MAX };
  const checkWith = async (
    more: { cores: number } | { played: readonly PlayedSchedule[] },
  ): Promise<Reply<EvaluationOutcome>> => {
    const reply = await first.call("evaluate", { ...answer, ...more }, { ...limits, onProgress });
    if (reply.kind !== "done") return reply;
    const { value } = reply;
    if (value.kind !== "plan") return { kind: "done", value };
    // If the script cannot be loaded, the first worker plays every day.
    const { spreadCheck } = (await import("./spread-check.ts").catch(() => undefined)) ?? {};
    const played = await spreadCheck?.(answer, value.plan, { ...limits, first, previous, onProgress });
    return played === undefined || played.kind === "done" ? checkWith({ played: played?.value ?? [] }) : played;
  };
  return checkWith({ cores: usableCores() });
}

function outcomeOf(reply: Reply<EvaluationOutcome>): EvaluationOutcome {
  if (reply.kind === "done") return reply.value;
  if (reply.kind === "stopped") return { kind: "failed", message: workerText.noProgress(reply) };
  if (reply.kind === "failed" && isLoadFailure(reply.message))
    return { kind: "failed", message: noticesText.checkNotLoaded() };
  return reply;
}

/** Allows one worker for every 2 GiB of memory. Only Chromium reports the memory. */
function usableCores(): number {
  const { hardwareConcurrency, deviceMemory = 4 }: Navigator & { readonly deviceMemory?: number } = navigator;
  return Math.min(hardwareConcurrency, deviceMemory / 2);
}

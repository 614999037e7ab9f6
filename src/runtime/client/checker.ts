import type { SpreadPlan, Submission } from "@workbook/labs";
import { noticesText } from "../../text/notices.ts";
import type { CheckRequest, FromWorker, ToWorker } from "../protocol/protocol.ts";
import type { CheckedDrawing } from "../protocol/lab-picture.ts";
import { isLoadFailure, workerFailure } from "../protocol/load-failure.ts";
import { newWorker, returnWorker } from "./new-worker.ts";
import type { CheckOutcome, CheckProgress, RunResults, Session } from "../protocol/session.ts";
import type { SpreadOptions } from "./spread-check.ts";

export interface Checker {
  readonly check: Session["check"];
  readonly draw: Session["drawCheck"];
  readonly cancel: () => void;
  readonly lend: () => void;
  readonly close: () => void;
}

/** The longest that a check may make no progress, on the reader's clock. The command line allows 5 s of CPU, and a phone is slower. */
const CHECK_MILLIS_MAX = 60_000;

/** By this time the editor and the views have loaded, and few learners have an answer yet. */
const WARM_UP_DELAY_MILLIS = 20_000;

/**
 * Grades submissions in a dedicated worker. The worker starts ahead of the first check and is reused, so later checks
 * run on warm code.
 */
export function createChecker(lab: string, shouldWarmUp = true): Checker {
  let worker: Worker | undefined;
  let cancelRunning: (() => void) | undefined;
  let replaceRunning: (() => void) | undefined;
  let checkCount = 0;
  let lastRuns: RunResults = [];
  let lastDrawingId = 0;
  const pendingDrawings = new Set<() => void>();

  const ensureWorker = (): Worker => {
    if (worker === undefined) {
      const created = newWorker();
      // A worker that fails to load while idle would never answer the next check.
      created.addEventListener("error", () => (worker === created ? discardWorker() : undefined));
      created.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
        if (data.kind === "failed" && worker === created) discardWorker();
      });
      worker = created;
    }
    return worker;
  };
  const discardWorker = (): void => {
    worker?.terminate();
    worker = undefined;
    for (const finish of pendingDrawings) finish();
  };
  const warmUp = (): void => {
    if (worker === undefined) ensureWorker().postMessage({ kind: "prepare", lab } satisfies ToWorker);
  };
  const warmUpTimer = shouldWarmUp ? setTimeout(warmUp, WARM_UP_DELAY_MILLIS) : undefined;

  const check = (submission: Submission, onProgress?: CheckProgress): Promise<CheckOutcome> =>
    new Promise((resolve) => {
      replaceRunning?.();
      const listeners = new AbortController();
      const finish = (result: CheckOutcome): void => {
        clearTimeout(timer);
        listeners.abort();
        cancelRunning = undefined;
        replaceRunning = undefined;
        resolve(result);
      };
      const abort = (result: CheckOutcome): void => {
        discardWorker();
        const isNotLoaded = result.kind === "failed" && isLoadFailure(result.message);
        finish(isNotLoaded ? { kind: "failed", message: noticesText.checkNotLoaded() } : result);
      };
      const tooLong = noticesText.checkTooLong({ seconds: CHECK_MILLIS_MAX / 1000 });
      const startTimer = (): ReturnType<typeof setTimeout> =>
        setTimeout(() => abort({ kind: "failed", message: tooLong }), CHECK_MILLIS_MAX);
      let timer = startTimer();
      cancelRunning = () => abort({ kind: "cancelled" });
      // The worker drops a check when the next one arrives, and so stays warm.
      replaceRunning = () => finish({ kind: "cancelled" });
      const checker = ensureWorker();
      const request = { kind: "check", id: checkCount++, lab, submission } as const;
      const report: CheckProgress = (share, runs, interim) => {
        // A slow device needs minutes for a thousand runs or a late stage, so the limit applies between two reports.
        clearTimeout(timer);
        timer = startTimer();
        lastRuns = runs;
        onProgress?.(share, runs, interim);
      };
      const options = { first: checker, previous: lastRuns, onProgress: report, signal: listeners.signal };
      const onMessage = ({ data }: MessageEvent<FromWorker>): void => {
        if ("id" in data && data.id !== request.id) return;
        if (data.kind === "plan") {
          // A day that is being played would be taken for one of the next check.
          replaceRunning = cancelRunning;
          void checkStage(request, data.plan, options);
        }
        if (data.kind === "share") report(data.share, data.runs ?? [], data.interim);
        if (data.kind === "checked") finish(data.checked);
        if (data.kind === "failed") abort(data);
      };
      checker.addEventListener("message", onMessage, listeners);
      checker.addEventListener("error", (event) => abort({ kind: "failed", message: workerFailure(event) }), listeners);
      checker.postMessage({ ...request, cores: usableCores() } satisfies ToWorker);
    });

  const draw: Session["drawCheck"] = (request, seen) =>
    new Promise((resolve) => {
      const listeners = new AbortController();
      lastDrawingId += 1;
      const id = lastDrawingId;
      const finish = (drawing?: CheckedDrawing): void => {
        pendingDrawings.delete(finish);
        listeners.abort();
        resolve(drawing);
      };
      pendingDrawings.add(finish);
      const checker = ensureWorker();
      const onMessage = ({ data }: MessageEvent<FromWorker>): void => {
        if (data.kind === "drawn" && data.id === id) finish(data.drawing);
      };
      checker.addEventListener("message", onMessage, listeners);
      checker.postMessage({ kind: "draw", id, lab, request, seen } satisfies ToWorker);
    });

  return {
    check,
    draw,
    cancel: () => cancelRunning?.(),
    lend: () => {
      if (worker === undefined || cancelRunning !== undefined || pendingDrawings.size > 0) return;
      returnWorker(worker);
      worker = undefined;
    },
    close: () => {
      clearTimeout(warmUpTimer);
      cancelRunning?.();
      discardWorker();
    },
  };
}

/** Allows one worker for every 2 GiB of memory. Only Chromium reports the memory. */
function usableCores(): number {
  const { hardwareConcurrency, deviceMemory = 4 }: Navigator & { readonly deviceMemory?: number } = navigator;
  return Math.min(hardwareConcurrency, deviceMemory / 2);
}

async function checkStage(request: CheckRequest, plan: SpreadPlan, options: SpreadOptions): Promise<void> {
  const played = await import("./spread-check.ts")
    .then(({ spreadCheck }) => spreadCheck(request, plan, options))
    // If the script cannot be loaded, the first worker plays every day.
    .catch(() => []);
  if (!options.signal.aborted) options.first.postMessage({ ...request, played } satisfies ToWorker);
}

import type { Submission } from "@workbook/labs";
import { words } from "../words/notices.ts";
import type { FromWorker, ToWorker } from "../worker/protocol.ts";
import { isLoadFailure, workerFailure } from "./load-failure.ts";
import { newWorker } from "./new-worker.ts";
import type { Checked, Session } from "./session.ts";

export interface Checker {
  readonly check: Session["check"];
  readonly cancel: () => void;
  readonly close: () => void;
}

/** The longest that a check may take on the reader's clock. The command line allows 5 s of CPU, and a phone is slower. */
const CHECK_MILLIS_MAX = 60_000;

/** By this time the editor and the views have loaded, and few learners have an answer yet. */
const CALM_MILLIS = 20_000;

/** Checks answers in a worker of its own, which is ready before the first and stays for the next: each finds the engine warmer. */
export function createChecker(lab: string, isPrepared = true): Checker {
  let worker: Worker | undefined;
  let stop: (() => void) | undefined;

  const ready = (): Worker => {
    if (worker === undefined) {
      const made = newWorker();
      // One that failed to load while it waited would leave the next check unanswered.
      made.addEventListener("error", () => (worker === made ? drop() : undefined));
      made.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
        if (data.kind === "failed" && worker === made) drop();
      });
      worker = made;
      worker.postMessage({ kind: "prepare", lab } satisfies ToWorker);
    }
    return worker;
  };
  const drop = (): void => {
    worker?.terminate();
    worker = undefined;
  };
  const calm = isPrepared ? setTimeout(ready, CALM_MILLIS) : undefined;

  const check = (submission: Submission, onShare?: (share: number) => void): Promise<Checked> =>
    new Promise((resolve) => {
      stop?.();
      const over = new AbortController();
      const finish = (checked: Checked): void => {
        clearTimeout(timer);
        over.abort();
        stop = undefined;
        resolve(checked);
      };
      const giveUp = (checked: Checked): void => {
        drop();
        const isNotLoaded = checked.kind === "failed" && isLoadFailure(checked.message);
        finish(isNotLoaded ? { kind: "failed", message: words.checkNotLoaded() } : checked);
      };
      const tooLong = words.checkTooLong({ seconds: CHECK_MILLIS_MAX / 1000 });
      const timer = setTimeout(() => giveUp({ kind: "failed", message: tooLong }), CHECK_MILLIS_MAX);
      stop = () => giveUp({ kind: "cancelled" });
      const checker = ready();
      const hear = ({ data }: MessageEvent<FromWorker>): void => {
        if (data.kind === "share") onShare?.(data.share);
        if (data.kind === "checked") finish(data.checked);
        if (data.kind === "failed") giveUp(data);
      };
      checker.addEventListener("message", hear, over);
      checker.addEventListener("error", (event) => giveUp({ kind: "failed", message: workerFailure(event) }), over);
      checker.postMessage({ kind: "check", id: 0, lab, submission } satisfies ToWorker);
    });

  return {
    check,
    cancel: () => stop?.(),
    close: () => {
      clearTimeout(calm);
      stop?.();
      drop();
    },
  };
}

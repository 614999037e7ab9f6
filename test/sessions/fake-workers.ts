// cspell:ignore unstub
import { onTestFinished, vi } from "vitest";
import type { FromWorker, ToWorker } from "../../src/runtime/protocol/protocol.ts";
import { serveCalls } from "../../src/worker/serve-calls.ts";

export interface FakeWorker extends EventTarget {
  readonly received: ToWorker[];
  /** `stuck` is a step that never returns: the worker reads and posts nothing more. */
  state: "working" | "stuck" | "ended";
  readonly post: (message: FromWorker) => void;
  /** Makes the present step take this long. */
  readonly spend: (millis: number) => void;
}

type Handlers = Record<string, (args: never, onProgress: (progress: unknown) => void) => unknown>;

/** Replaces `Worker` and the timers. Each worker serves its calls as the real one does, with these handlers. */
export function fakeWorkers(handlersOf: (worker: FakeWorker, index: number) => Handlers): FakeWorker[] {
  const workers: FakeWorker[] = [];
  class Fake extends EventTarget implements FakeWorker {
    readonly received: ToWorker[] = [];
    state: FakeWorker["state"] = "working";
    busyUntil = 0;
    readonly tasks: (() => void)[] = [];
    readonly handlers = handlersOf(this, workers.push(this) - 1);
    readonly serve = serveCalls({
      handlers: this.handlers,
      post: (event) => this.post(event),
      later: (action) => this.whenFree(action),
    });

    constructor() {
      super();
      this.post({ kind: "loading", isLoading: false });
    }

    post(data: FromWorker): void {
      if (this.state !== "working") return;
      const deliver = () => this.state === "ended" || this.dispatchEvent(new MessageEvent("message", { data }));
      setTimeout(deliver, Math.max(0, this.busyUntil - Date.now()));
    }

    spend(millis: number): void {
      this.busyUntil = Math.max(this.busyUntil, Date.now()) + millis;
      spent += millis;
    }

    whenFree(action: () => void): void {
      if (this.tasks.push(action) === 1) this.runNext();
    }

    runNext(): void {
      const run = (): void => {
        if (this.state === "working") this.tasks[0]?.();
        this.tasks.shift();
        if (this.tasks.length > 0) this.runNext();
      };
      setTimeout(run, Math.max(0, this.busyUntil - Date.now()));
    }

    postMessage(message: ToWorker): void {
      this.received.push(message);
      this.whenFree(() =>
        message.kind === "call" || message.kind === "cancel"
          ? this.serve(message)
          : this.handlers[message.kind]?.(message as never, () => {}),
      );
    }

    terminate(): void {
      this.state = "ended";
    }
  }
  let spent = 0;
  vi.useFakeTimers();
  vi.stubGlobal("performance", { now: () => spent });
  vi.stubGlobal("Worker", Fake);
  onTestFinished(() => {
    vi.unstubAllGlobals();
    vi.useRealTimers();
  });
  return workers;
}

/** Lets this much time pass, and returns what the promise has by then. */
export async function after<Value>(seconds: number, promise: Promise<Value>): Promise<Value | "pending"> {
  await vi.advanceTimersByTimeAsync(seconds * 1000);
  return Promise.race([promise, Promise.resolve("pending" as const)]);
}

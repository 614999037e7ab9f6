import { type CallEvent, type CallMessage, failureOf, type Handler, type Reply } from "../runtime/protocol/calls.ts";

interface CallServerOptions {
  readonly handlers: Readonly<Record<string, Handler>>;
  readonly post: (event: CallEvent) => void;
  /** Runs an action once the messages that are waiting have been read. */
  readonly later: (action: () => void) => void;
}

/** A generator runs for this long at a time, so that it can be cancelled and another call need not wait for it. */
const SLICE_MILLIS = 60;

/** The worker's end of `src/runtime/client/engine-worker.ts`. Returns the function that receives the page's messages. */
export function serveCalls({ handlers, post, later }: CallServerOptions): (message: CallMessage) => void {
  const unanswered = new Set<number>();
  const answer = (id: number, reply: Reply<unknown>): void => {
    post({ kind: "reply", id, reply });
    unanswered.delete(id);
  };
  const run = (id: number, work: () => void): void => {
    if (!unanswered.has(id)) return;
    post({ kind: "running", id });
    try {
      work();
    } catch (error) {
      answer(id, failureOf(error));
    }
  };
  const runInSlices = (id: number, steps: Generator): void => {
    const slice = (): void => {
      const until = performance.now() + SLICE_MILLIS;
      let next = steps.next();
      while (next.done !== true && performance.now() < until) next = steps.next();
      if (next.done === true) answer(id, { kind: "done", value: next.value });
      else runInSlices(id, steps);
    };
    later(() => run(id, slice));
  };
  return (message) => {
    const { id } = message;
    if (message.kind === "cancel") return answer(id, { kind: "cancelled" });
    unanswered.add(id);
    run(id, () => {
      const handler = handlers[message.method];
      if (handler === undefined) throw new Error(`the worker has no method ${message.method}`);
      const value = handler(message.args as never, (progress) => post({ kind: "progress", id, progress }));
      if (isGenerator(value)) runInSlices(id, value);
      else answer(id, { kind: "done", value });
    });
  };
}

function isGenerator(value: unknown): value is Generator {
  return Object.prototype.toString.call(value) === "[object Generator]";
}

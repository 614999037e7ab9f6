// A session with the worker's real host, in the test's thread.
import type { TaskWork } from "../../src/runtime/protocol/exam.ts";
import type { Moment } from "../../src/runtime/protocol/moment.ts";
import type { MomentOptions } from "../../src/runtime/protocol/session.ts";
import { createStore } from "../../src/runtime/client/store.ts";
import { createHost } from "../../src/workbench/worker/host.ts";
import type { FromWorker, ToWorker } from "../../src/runtime/protocol/protocol.ts";
import { withExams } from "../../src/features/exam/worker/with-exams.ts";

export interface QueuedSession extends ReturnType<typeof createStore> {
  /** The host gets its messages only when the test calls this. */
  readonly deliver: () => Promise<void>;
  readonly pass: (millis: number) => void;
  readonly command: (line: string, edited?: string) => void;
  readonly moment: (options?: MomentOptions) => Promise<Moment | undefined>;
  readonly recording: () => Promise<string>;
  readonly work: () => Promise<readonly (TaskWork | null)[]>;
  readonly close: () => void;
}

export function startQueued(start: Omit<Extract<ToWorker, { kind: "start" }>, "kind">): QueuedSession {
  const store = createStore();
  const queue: ToWorker[] = [{ kind: "start", ...start }];
  const waiting: ((message: FromWorker) => void)[] = [];
  const post = (message: FromWorker): void =>
    message.kind === "frame" || message.kind === "failed" ? store.dispatch(message) : waiting.shift()?.(message);
  const host = withExams(createHost(post), post);
  const ask = (message: ToWorker): Promise<FromWorker> => {
    queue.push(message);
    return new Promise((resolve) => void waiting.push(resolve));
  };
  return {
    ...store,
    deliver: async () => {
      for (let message = queue.shift(); message !== undefined; message = queue.shift()) {
        host.receive(message);
        await new Promise((resolve) => void setImmediate(resolve));
      }
    },
    pass: (millis) => host.pass(millis, () => true),
    command: (line, edited) => void queue.push({ kind: "command", line, edited }),
    moment: async (options) => {
      const response = await ask({ kind: "keep", id: 0, ...options });
      return response.kind === "kept" ? response.moment : undefined;
    },
    recording: async () => {
      const response = await ask({ kind: "record", id: 0 });
      return response.kind === "recorded" ? response.recording : "";
    },
    work: async () => {
      const response = await ask({ kind: "exam", id: 0, ask: { kind: "work" } });
      return response.kind === "examined" && response.answer.kind === "work" ? response.answer.work : [];
    },
    close: () => {},
  };
}

/** Enters a line, and returns what it has printed by the time the host has no more messages. */
export async function run(session: QueuedSession, line: string, edited?: string): Promise<string> {
  let output = "";
  const stop = session.listen((text) => (output += text));
  session.command(line, edited);
  await session.deliver();
  stop();
  return output;
}

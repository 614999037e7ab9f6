// A session with the worker's real host, in the test's thread.
import type { LabMoment } from "../../src/runtime/protocol/moment.ts";
import type { MomentOptions } from "../../src/runtime/protocol/session.ts";
import { createStore } from "../../src/runtime/client/store.ts";
import { createHost } from "../../src/workbench/worker/host.ts";
import type { ClusterStart } from "../../src/runtime/protocol/protocol.ts";
import { withExams } from "../../src/features/exam/worker/with-exams.ts";

export interface QueuedSession extends ReturnType<typeof createStore> {
  /** The host gets its messages only when the test calls this. */
  readonly deliver: () => Promise<void>;
  readonly pass: (millis: number) => void;
  readonly command: (line: string, edited?: string) => void;
  readonly moment: (options?: MomentOptions) => Promise<LabMoment | undefined>;
  readonly recording: () => Promise<string>;
  readonly hostState: () => Promise<unknown>;
  readonly close: () => void;
}

export function startQueued(start: Omit<ClusterStart, "kind">): QueuedSession {
  const store = createStore();
  const host = withExams(createHost(store.dispatch), store.dispatch);
  const queue = [() => host.receive({ kind: "start", ...start })];
  const ask = <Result>(query: () => Result): Promise<Result> =>
    new Promise((resolve) => void queue.push(() => resolve(query())));
  return {
    ...store,
    deliver: async () => {
      for (let handle = queue.shift(); handle !== undefined; handle = queue.shift()) {
        handle();
        await new Promise((resolve) => void setImmediate(resolve));
      }
    },
    pass: (millis) => host.pass(millis, () => true),
    command: (line, edited) => void queue.push(() => host.receive({ kind: "command", line, edited })),
    moment: (options) => ask(() => host.queries.moment(options)),
    recording: () => ask(host.queries.recording),
    hostState: () => ask(host.queries.hostState),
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

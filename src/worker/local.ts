import { noticesText } from "../text/notices.ts";
import { createHost } from "../workbench/worker/host.ts";
import { drawCheck } from "../pictures/worker/lab-picture/serve.ts";
import { evaluateNow } from "../workbench/worker/evaluate.ts";
import type { ClusterEvent, ClusterInput } from "../runtime/protocol/protocol.ts";
import type { Moment } from "../runtime/protocol/moment.ts";
import { explanationOf } from "../runtime/client/narration.ts";
import type { Completion, Session, ViewResult } from "../runtime/protocol/session.ts";
import { createStore } from "../runtime/client/store.ts";

/** A session in this thread, for tests. `pass` is its clock. */
export interface LocalSession extends Session {
  pass(millis: number): void;
}

export function startLocal(
  lab: string,
  files: Readonly<Record<string, string>> = {},
  moment?: Moment,
  commands?: readonly string[],
): LocalSession {
  const store = createStore();
  let response: ClusterEvent | undefined;
  let expected: readonly string[] = [];
  const host = createHost((message) => {
    if (message.kind === "frame" || message.kind === "failed") store.dispatch(message);
    else response = message;
  });
  host.receive({ kind: "start", lab, files, moment, commands });
  const look = (message: ClusterInput): Promise<ViewResult> => {
    host.receive(message);
    return Promise.resolve(
      response?.kind === "looked" ? response.looked : { kind: "failed", message: noticesText.noAnswer() },
    );
  };
  return {
    state: store.state,
    subscribe: store.subscribe,
    listen: store.listen,
    pass: (millis) => host.pass(millis, () => true),
    command: (line, edited, terminal) => host.receive({ kind: "command", line, edited, terminal }),
    interrupt: (terminal) => host.receive({ kind: "interrupt", terminal }),
    follow: (steps, block) => host.receive({ kind: "follow", steps, block }),
    settle: (checks) => host.receive({ kind: "settle", checks }),
    undo: (request) => host.receive({ kind: "undo", request }),
    rewind: (line, note) => host.receive({ kind: "rewind", line, note }),
    seen: () => {
      host.receive({ kind: "seen", id: 0 });
      return Promise.resolve(response?.kind === "seen" ? response.seen : []);
    },
    expect: (lines) => (expected = lines),
    typed: () => {
      host.receive({ kind: "typed", id: 0 });
      return Promise.resolve([...(response?.kind === "typed" ? response.lines : []), ...expected]);
    },
    complete: (text, cursor) => {
      host.receive({ kind: "complete", id: 0, text, cursor });
      const none: Completion = { insert: "", options: [] };
      return Promise.resolve(response?.kind === "completed" ? response.completion : none);
    },
    write: (path, text) => host.receive({ kind: "write", path, text }),
    addFiles: (files, { isSaved }) => host.receive({ kind: "add-files", files, isSaved }),
    setPace: (pace) => host.receive({ kind: "pace", pace }),
    skip: (how) => host.receive({ kind: "skip", how }),
    seek: (at, how) => host.receive({ kind: "seek", at, ...how }),
    catchUp: (at) => host.receive({ kind: "catch-up", at }),
    act: (fault) => host.receive({ kind: "act", fault }),
    demonstrate: (how) => host.receive({ kind: "demonstrate", how }),
    evaluate: (request, onProgress) => Promise.resolve(evaluateNow(lab, request, onProgress)),
    redraw: (request, seen) => Promise.resolve(drawCheck(lab, request, seen)),
    cancelEvaluation: () => {},
    lendChecker: () => {},
    reset: () => host.receive({ kind: "reset" }),
    recording: () => {
      host.receive({ kind: "record", id: 0 });
      return Promise.resolve(response?.kind === "recorded" ? response.recording : "");
    },
    look: (request) => look({ kind: "look", id: 0, request }),
    picture: (hints) => look({ kind: "picture", id: 0, hints }),
    explain: (about) => {
      host.receive({ kind: "explain", id: 0, about });
      return Promise.resolve(explanationOf(response?.kind === "explained" ? response.explanation : { events: [] }));
    },
    moment: (how) => {
      host.receive({ kind: "keep", id: 0, ...how });
      return Promise.resolve(response?.kind === "kept" ? response.moment : undefined);
    },
    close: () => {},
  };
}

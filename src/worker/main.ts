import { bootedWorld } from "./boot.ts";
import { serve } from "./explorable/serve.ts";
import { createHost } from "./host.ts";
import { serveIncident } from "./incidents.ts";
import { findLab, gradeLab, observedIn, rehearsal, runBelief, runExperiment } from "./labs-door.ts";
import { setLoadNotices } from "./load-recovery.ts";
import { keepPace } from "./pace.ts";
import { translationFor } from "./page-language.ts";
import { catchLoadFailure, hasLoadFailed } from "./parts.ts";
import type { FromWorker, ToWorker } from "./protocol.ts";
import { readAlong } from "./read-along.ts";
import { warmUp } from "./warm-up.ts";
import { withExams } from "./with-exams.ts";

/** The worker: one host that is paced by the clock; a check is computed at once, in a worker of its own. */
const host = withExams(
  createHost(post, () => translationFor("replays")),
  post,
  () => translationFor("generated"),
);

/** The longest that the engine warms itself before a check. */
const REHEARSAL_MILLIS = 2000;

/** After a part has failed to load, a `catch` may have made a wrong result of that. `attempt` reports the failure instead. */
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
  if (message.kind === "prepare") return rehearse(message.lab);
  if (message.kind === "check") return check(message);
  if (message.kind === "experiment") return experiment(message);
  if (message.kind === "believe") return believe(message);
  if (message.kind === "read") return read(message);
  if (message.kind === "explore") return post({ kind: "explored", id: message.id, snapshot: serve(message.ask) });
  if (message.kind === "incident")
    return post({ kind: "incident", id: message.id, answer: serveIncident(message.ask, translationFor("generated")) });
  drive(message);
}

/** What remains of the warm-up. It takes one step in each frame, until the learner uses the cluster. */
let warming: Generator<void> | undefined;

const USES: ReadonlySet<ToWorker["kind"]> = new Set(["command", "follow", "demonstrate", "pace"]);

function drive(message: ToWorker): void {
  if (USES.has(message.kind)) warming = undefined;
  host.receive(message);
  if (message.kind !== "start") return;
  setLoadNotices(message.loadNotices);
  if (!message.lab.startsWith("paper/")) warming = warmUp(message.lab);
  keepPace({ ...host, pass });
}

function pass(millis: number, budget: () => boolean): void {
  if (fatal !== undefined) return;
  attempt(() => host.pass(millis, budget));
  // The warm-up is optional, so a part that it lacks is no failure.
  attempt(() => catchLoadFailure(() => warming?.next()));
}

/** Gets ready for a check, a little at a time, so that one that comes meanwhile is heard. */
function rehearse(lab: string): void {
  const scenes = rehearsal(lab);
  const until = performance.now() + REHEARSAL_MILLIS;
  const goOn = (): void => {
    if (hasChecked || performance.now() > until) return;
    attempt(() => {
      if (scenes.next().done !== true) setTimeout(goOn);
    });
  };
  goOn();
}

let hasChecked = false;

function check(message: Extract<ToWorker, { kind: "check" }>): void {
  const { id } = message;
  const before = performance.now();
  hasChecked = true;
  try {
    const report = gradeLab(message.lab, message.submission, (share) => post({ kind: "share", id, share }));
    const observed = observedIn(message.lab);
    post({ kind: "checked", id, checked: { kind: "report", report, observed, millis: performance.now() - before } });
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    post({ kind: "checked", id, checked: { kind: "failed", message: text } });
  }
}

function experiment({ id, named, facts }: Extract<ToWorker, { kind: "experiment" }>): void {
  const before = performance.now();
  try {
    post({
      kind: "found",
      id,
      found: { kind: "found", answer: runExperiment(named, facts), millis: performance.now() - before },
    });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    post({ kind: "found", id, found: { kind: "failed", message } });
  }
}

function believe({ id, lab, submission, belief }: Extract<ToWorker, { kind: "believe" }>): void {
  try {
    post({ kind: "believed", id, believed: runBelief(lab, submission, belief) });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    post({ kind: "believed", id, believed: { kind: "failed", message } });
  }
}

function read({ id, chapter, steps }: Extract<ToWorker, { kind: "read" }>): void {
  try {
    post({ kind: "read", id, read: readAlong(chapter, steps) });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    post({ kind: "read", id, read: { kind: "failed", message } });
  }
}

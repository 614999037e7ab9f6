// Building blocks for the runs of a lab.
import type { Fault, TraceLine } from "@workbook/engine";
import type { Run } from "../model/run.ts";
import type { Observation, Seen, Step } from "../scenario/step.ts";

type Cases<Case> = Readonly<Record<string, Case>>;

export function observe(path: string, read: Observation["read"], at?: Observation["at"]): Observation {
  return { observe: path, read, ...(at === undefined ? {} : { at }) };
}

/** One run for each case. The paths of its observations are relative to `question/case`, unless they begin with a slash. */
export function rows<Case>(
  question: string,
  cases: Cases<Case>,
  stepsOf: (testCase: Case, id: string) => readonly Step[],
  start?: Run["start"],
): readonly Run[] {
  return Object.entries(cases).map(([id, testCase]) => ({
    steps: stepsOf(testCase, id).map((step) => withPathPrefix(`${question}/${id}`, step)),
    ...(start === undefined ? {} : { start }),
  }));
}

function withPathPrefix(parent: string, step: Step): Step {
  if (typeof step !== "object" || !("observe" in step)) return step;
  const path = step.observe;
  if (path.startsWith("/")) return { ...step, observe: path.slice(1) };
  return { ...step, observe: path === "" ? parent : `${parent}/${path}` };
}

/** One observation for each case, all at the same step. A `*` in the path stands for the id of the case. */
export function observeEach<Case>(
  path: string,
  cases: Cases<Case>,
  read: (testCase: Case, seen: Seen) => ReturnType<Observation["read"]>,
  at?: (testCase: Case, seen: Seen) => TraceLine | undefined,
): readonly Observation[] {
  return Object.entries(cases).map(([id, testCase]) =>
    observe(path.replace("*", id), (seen) => read(testCase, seen), at && ((seen) => at(testCase, seen))),
  );
}

/** Cases that are their own ids. */
export function casesFromIds<Id extends string>(ids: readonly Id[]): Cases<Id> {
  return Object.fromEntries(ids.map((id) => [id, id]));
}

const WAIT_TIMEOUT_MILLIS = 480_000;

/** Waits until a condition holds, and observes the seconds since the last action: NaN if it does not hold within eight minutes. */
export function timeUntil(path: string, until: (seen: Seen) => boolean): readonly Step[] {
  const read = (seen: Seen): number =>
    until(seen) ? inSeconds(seen.world.simulation.now - seen.previous.simulation.now) : Number.NaN;
  return [{ until, limitMillis: WAIT_TIMEOUT_MILLIS }, observe(path, read)];
}

/** Rounded to a tenth. */
export function inSeconds(millis: number): number {
  return Math.floor(millis / 100 + 0.5) / 10;
}

export function succeeded({ exitCode }: Seen): boolean {
  return exitCode === 0;
}

/** Whether the last command printed this text. */
export function stdoutIncludes(text: string): (seen: Seen) => boolean {
  return ({ stdout }) => stdout.includes(text);
}

export function show(line: string): Step {
  return { show: line };
}

export function stop(...processes: readonly string[]): Step {
  return { stop: processes };
}

/** Changes the behavior of the application in a Pod of the namespace `default`. */
export function inPod(pod: string, change: string, container?: string): Fault {
  return { kind: "container", namespace: "default", pod, change, ...(container === undefined ? {} : { container }) };
}

/** Writes a manifest and applies it. */
export function applyFile(path: string, text: string): readonly Step[] {
  return [{ path, text }, `kubectl apply -f ${path}`];
}

/** Applies the starter files and waits for them, in a run that starts `opened`. */
export const APPLY_STARTER: Step = { play: "apply" };

/** The faults of the lab's simplest scenario. */
export const SCENARIO: Step = { play: "scenario" };

export const SHOW_PODS: Step = show("kubectl get pods -o wide");

/** curl, printing only the HTTP status or the error. */
export const CURL = "curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\\n'";

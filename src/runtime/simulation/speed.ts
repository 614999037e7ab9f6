// How fast a cluster's clock runs. It follows the learner's pace, except that nobody has to wait for it in real time.
import { objectsIn, type World } from "@workbook/engine";
import { isPlayground } from "../protocol/playground.ts";
import type { SessionFrame } from "../protocol/session.ts";
import type { LabState } from "./lab-state.ts";
import { runWhileBusy, step } from "./run.ts";
import { isOver } from "../protocol/story.ts";

/** The most simulated time between two checks of the budget. */
const SLICE_MILLIS = 200;

/** Advances by `millis` of real time, for as long as `budget` returns true. */
export function advanceClock(state: LabState, millis: number, budget: () => boolean): void {
  const { speed } = speedOf(state);
  if (speed === 0) return;
  const target = Math.trunc(state.head.simulation.now + millis * speed);
  while (state.head.simulation.now < target && budget()) {
    const until = Math.min(target, state.head.simulation.now + SLICE_MILLIS);
    const { running } = state;
    // The clock stops at the end of the command, so the next line starts at the same moment at any speed.
    if (running === undefined) step(state, until);
    else runWhileBusy(state, () => state.running?.command === running.command, until);
    if (speedOf(state).speed < speed) break;
  }
  state.isChanged = true;
}

export function fastForwardOf(state: LabState): SessionFrame["fastForward"] {
  return state.past === undefined ? speedOf(state).reason : undefined;
}

interface Speed {
  /** Simulated seconds per real second. */
  readonly speed: number;
  readonly reason?: SessionFrame["fastForward"];
}

function speedOf(state: LabState): Speed {
  const { pace, running, sides } = state;
  // A command that waits must not wait for ever because the cluster is paused.
  const isWaiting = running !== undefined || Object.values(sides).some((side) => side.running !== undefined);
  const chosen = pace === 0 && isWaiting ? 1 : pace;
  const speed = running === undefined ? settlingSpeed(state) : commandSpeed(state);
  return speed > chosen ? { speed, reason: running === undefined ? "settling" : "command" } : { speed: chosen };
}

/** A wait begins in real time, so that a short one looks natural. Its speed then grows with its length. */
const REAL_TIME_MILLIS = { block: 1_500, command: 1_500, settling: 2_000 };
/** With this much simulated time for each step of speed, `sleep 60` takes about three seconds. */
const RAMP_MILLIS = 600;
/** The picture can still be followed at these speeds. Only `sleep` is sure to end, so it may go faster. */
const SPEED_MAX = { sleep: 600, command: 30, settling: 15 };

/** Commands that run until they are interrupted, and whose output the learner reads meanwhile. */
export const OPEN_ENDED: RegExp =
  /(?:^|[\s;&|(])(?:watch|ping|tcpdump|port-forward|attach|while|sleep inf\w*|kubectl proxy|--watch(?:-only)?(?:=true)?|--follow(?:=true)?|(?:get|events)\s[^;&|]*(?<=\s)-[A-Za-z]?w|(?:logs|tail|journalctl)\s(?:[^;&|]*\s)?-[a-z]*f[a-z]*|nc\s(?:[^;&|]*\s)?-\w*l\w*)(?=$|[\s;&|)])/;

function commandSpeed({ lab, pace, running, typed, head, testRun }: LabState): number {
  const { line = "", from = 0 } = typed.findLast(({ command }) => command === running?.command) ?? {};
  const waited = head.simulation.now - from;
  if (running?.isScripted === true) return waited / REAL_TIME_MILLIS.block;
  const isPaused = pace === 0 && testRun === undefined;
  if (isPaused || isTimed(lab) || waited < REAL_TIME_MILLIS.command || OPEN_ENDED.test(line)) return 0;
  return Math.min(
    waited / RAMP_MILLIS,
    /^\s*sleep [\d.]+[smh]?\s*(?:#.*)?$/.test(line) ? SPEED_MAX.sleep : SPEED_MAX.command,
  );
}

function isTimed({ traits }: LabState["lab"]): boolean {
  return traits?.isTimed === true;
}

/** A Pod that has not settled by then is unlikely to. */
const SETTLING_MILLIS_MAX = 120_000;

/** After the lab's files have been applied, and until the next command or the scenario begins. */
function settlingSpeed({ lab, pace, typed, head, story, editing }: LabState): number {
  const { line = "", to } = typed.at(-1) ?? {};
  const isHandIn = line === lab.handIn.at(-1) || /^(?:kubectl|k) (?:apply|replace) /.test(line);
  if (pace === 0 || to === undefined || !isHandIn || isPlayground(lab.id) || isTimed(lab)) return 0;
  const waited = head.simulation.now - to;
  const isWatched = editing !== undefined || (story !== undefined && !isOver(story, head));
  if (isWatched || waited < REAL_TIME_MILLIS.settling || waited >= SETTLING_MILLIS_MAX || hasSettled(head)) return 0;
  return Math.min(waited / RAMP_MILLIS, SPEED_MAX.settling);
}

interface PodState {
  readonly metadata: { readonly deletionTimestamp?: string };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

function hasSettled(world: World): boolean {
  return (objectsIn(world, { plural: "pods" }) as readonly PodState[]).every(({ metadata, status = {} }) => {
    const isReady = status.conditions?.some((condition) => condition.type === "Ready" && condition.status === "True");
    const hasEnded = status.phase === "Succeeded" || status.phase === "Failed";
    return metadata.deletionTimestamp === undefined && (isReady === true || hasEnded);
  });
}

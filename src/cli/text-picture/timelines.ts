// The timelines of the drawings `lanes` and `vitals`.
import type {
  LaneBar,
  RolloutPicture,
  RolloutColumn,
  RolloutPodState,
  LanesPicture,
} from "../../pictures/drawings/general/lanes/model.ts";
import { phaseKeyOf } from "../../pictures/drawings/pods/vitals/phase-key.ts";
import type { VitalsPicture } from "../../pictures/drawings/pods/vitals/model.ts";
import type { Phrase } from "../../pictures/text/time-lanes.ts";
import { reportText } from "../text.ts";
import { lanesText, vitalsTaskText, vitalsText } from "./text.ts";
import { type Row, secondsOf, type Sign, type Timeline } from "./timeline.ts";

/** A state keeps its pattern from one run to the next. */
const PATTERNS = {
  starting: "░",
  serving: "█",
  slow: "~",
  hung: "*",
  failing: "!",
  backOff: "▓",
  ended: ".",
  notReady: "-",
  down: ":",
  serve: "=",
  kill: "#",
  pass: "+",
  survive: "o",
} as const;

/** By the key of a bar's phrase. No pattern stands for two states, here or above. */
const PHRASE_PATTERNS: Readonly<Record<string, string>> = {
  starting: PATTERNS.starting,
  serving: PATTERNS.serving,
  notReady: PATTERNS.notReady,
  hook: "▒",
  pauseOf: "▒",
  longPause: "▒",
  shutdown: "\\",
  failing: PATTERNS.failing,
  notSignaled: "?",
  routed: ">",
  stillRouted: "»",
  stillConnected: "≈",
  rerouted: "_",
  reconnected: "_",
};

/** The page writes these in an outline after a Pod's exit. As bars of text, they would read as time in which it lives. */
const AFTER_EXIT: ReadonlySet<string> = new Set(["cutOff", "unfinished", "hookFailed", "notFound"]);

/** Less would be printed as 0 s. */
const CUT_OFF_MILLIS_MIN = 50;

export function timelineOfLanes({ window, lanes, rollout, marks = [], requests, kill }: LanesPicture): Timeline {
  if (rollout !== undefined) return { window, rows: rowsOfRollout(rollout), events: endOfRollout(rollout) };
  const rows = lanes.map(({ title, bars }) => ({
    label: say(title),
    bars: bars
      .filter((bar) => !isAfterExit(bar))
      .map(({ from, to, text = "" }) => ({
        from,
        to,
        text: say(text, to - from),
        pattern: typeof text === "string" ? undefined : PHRASE_PATTERNS[text.key],
      })),
  }));
  const signs = requests?.map(({ at, isOk }) => signOf(at, isOk)) ?? [];
  const events = marks.map(({ at, text }) => ({ at, text: say(text) }));
  const isKillListed = events.some(({ text }) => text.includes("SIGKILL"));
  const kills = kill?.isSent === true && !isKillListed ? [{ at: kill.at, text: "SIGKILL" }] : [];
  const notes = lanes.flatMap(({ bars }) => bars.filter(isAfterExit)).flatMap(eventAtExit);
  return {
    window,
    rows: signs.length === 0 ? rows : [...rows, { label: lanesText.requests(), signs }],
    events: [...events, ...kills, ...notes],
  };
}

function isAfterExit({ text }: LaneBar): boolean {
  return typeof text === "object" && AFTER_EXIT.has(text.key);
}

/** A shutdown that has finished leaves an empty bar of the work that was cut off. */
function eventAtExit({ from, to, text = "" }: LaneBar): Timeline["events"] {
  if (typeof text === "string" || text.key !== "cutOff")
    return to > from ? [{ at: from, text: say(text, to - from) }] : [];
  return to - from < CUT_OFF_MILLIS_MIN
    ? []
    : [{ at: from, text: reportText.cutOffEarly({ time: secondsOf(to - from) }) }];
}

export function timelineOfVitals(vitals: VitalsPicture): Timeline {
  const { length, name, phases, probes, customers, unready, goals, kills, outage } = vitals;
  const rows: readonly Row[] = [
    {
      label: name,
      bars: phases.map(({ from, to, state }) => ({
        from,
        to,
        text: state === "starting" ? lanesText.starting() : vitalsText[phaseKeyOf(state, vitals)](),
        pattern: PATTERNS[state],
      })),
    },
    { label: lanesText.killed(), signs: kills.map((at) => ({ at, sign: "▲" })) },
    ...probes.map(({ type, results }) => ({
      label: lanesText[type](),
      signs: results.map(({ at, failures }) => signOf(at, failures === 0)),
    })),
    {
      label: lanesText.endpoint(),
      bars: unready.map((span) => ({ ...span, text: lanesText.notReady(), pattern: PATTERNS.notReady })),
    },
    {
      label: outage?.name ?? "",
      bars: outage ? [{ ...outage, text: vitalsText.down({ name: outage.name }), pattern: PATTERNS.down }] : [],
    },
    { label: lanesText.requests(), signs: customers.map(({ at, isServed }) => signOf(at, isServed)) },
    ...Array.from(
      Map.groupBy(goals, ({ kind }) => kind),
      ([kind, spans]) => ({
        label: vitalsTaskText[kind](),
        bars: spans.map(({ from, to }) => ({
          from,
          to,
          text: `${secondsOf(from)}–${secondsOf(to)}`,
          pattern: PATTERNS[kind],
        })),
      }),
    ),
  ];
  return {
    window: { from: vitals.from ?? 0, to: length },
    rows: rows.filter((row) => ("bars" in row ? row.bars : row.signs).length > 0),
    events: [],
  };
}

/** The old and the new Pods that are ready, their sum, and all that count against `maxSurge`. */
function rowsOfRollout({ columns }: RolloutPicture): readonly Row[] {
  const counts = (countOf: (column: RolloutColumn) => number): readonly Sign[] =>
    columns.map((column) => ({ at: column.at, sign: countOf(column) > 9 ? "+" : String(countOf(column)) }));
  const inState = (state: RolloutPodState): readonly Sign[] =>
    counts(({ pods }) => pods.filter((pod) => pod.state === state).length);
  const requests = columns.flatMap(({ at, lostShare }) => (lostShare === undefined ? [] : signOf(at, lostShare === 0)));
  return [
    { label: reportText.oldPods(), signs: inState("oldPod") },
    { label: reportText.newPods(), signs: inState("newPod") },
    { label: reportText.allReady(), signs: counts(({ ready }) => ready) },
    { label: reportText.allPods(), signs: counts(({ total }) => total) },
    { label: lanesText.requests(), signs: requests },
  ];
}

function endOfRollout({ columns, doneAt }: RolloutPicture): Timeline["events"] {
  const last = columns.at(-1)?.at ?? 0;
  const isShown = doneAt !== undefined && doneAt <= last;
  // The page rounds up too, so that a rollout that misses its limit never seems to meet it.
  return [
    isShown
      ? { at: Math.ceil(doneAt / 100) * 100, text: reportText.rolloutEnds() }
      : { at: last, text: reportText.rolloutGoesOn() },
  ];
}

/** A failure hides a success in the same column. */
function signOf(at: number, isOk: boolean): Sign {
  return isOk ? { at, sign: "✓" } : { at, sign: "✗", rank: 1 };
}

/** A phrase without a value of its own shows the duration, in seconds. */
function say(phrase: Phrase, millis = 0): string {
  if (typeof phrase === "string") return phrase;
  return lanesText[phrase.key]({ value: phrase.value ?? Math.round(millis / 1000) });
}

import { advance, type Millis, type World } from "@workbook/engine";

/**
 * Snapshots from which any earlier moment can be computed. They are cheap, because worlds share their unchanged parts.
 */
export interface Timeline {
  /** The snapshots, oldest first. No external input occurs in the time between two of them. */
  readonly marks: readonly World[];
}

/** At this many snapshots, every other one in the older half is dropped. */
export const MARKS_MAX = 10_000;

export function timelineFrom(world: World): Timeline {
  return { marks: [world] };
}

/** The timeline with one more world at its end. */
export function withMark({ marks }: Timeline, world: World): Timeline {
  if (marks.at(-1) === world) return { marks };
  if (marks.length < MARKS_MAX) return { marks: [...marks, world] };
  const half = marks.length >> 1;
  return { marks: [...marks.filter((mark, index) => index >= half || isWorthKeeping(marks, mark, index)), world] };
}

/** A world right before or after an input cannot be computed from its neighbor. */
function isWorthKeeping(marks: readonly World[], mark: World, index: number): boolean {
  const hadInput = marks[index - 1]?.inputs !== mark.inputs;
  const willHaveInput = marks[index + 1]?.inputs !== mark.inputs;
  return index % 2 === 0 || hadInput || willHaveInput;
}

/** The world as it was at that time, computed from the last mark before it. */
export function worldAt({ marks }: Timeline, at: Millis): World {
  let low = 0;
  let high = marks.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((marks[middle]?.simulation.now ?? 0) <= at) low = middle;
    else high = middle - 1;
  }
  const mark = marks[low];
  if (mark === undefined) throw new Error("a timeline has at least one mark");
  return mark.simulation.now >= at ? mark : advance(mark, { until: at });
}

/** The timeline up to a moment: what came later is dropped. */
export function cutAfter({ marks }: Timeline, at: Millis): Timeline {
  const earlier = marks.filter((mark) => mark.simulation.now <= at);
  return { marks: earlier.length > 0 ? earlier : marks.slice(0, 1) };
}

/** The timeline until a command was entered. It goes by the command's number, because several can begin at one time. */
export function cutBeforeCommand({ marks }: Timeline, command: number): Timeline {
  return { marks: marks.filter(({ visitors }) => visitors < command) };
}

export function worldBeforeCommand({ marks }: Timeline, command: number): World {
  const mark = marks.findLast(({ visitors }) => visitors < command);
  if (mark === undefined) throw new Error("a timeline begins before its commands");
  return mark;
}

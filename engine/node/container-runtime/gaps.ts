// A gap is a feature that a container used and that is not simulated. The state collects gaps during a step, and the
// step ends by writing them to the trace.
import { explanationOf, gapNote } from "../../foundations/kernel/not-simulated.ts";
import type { Millis, Outcome } from "../../foundations/kernel/process.ts";
import type { TaskContext } from "../os/processes/task.ts";
import { type Container, type ExecCommand, type RuntimeState, withLog } from "../state.ts";

/** A container's own loop would flood the trace, so the same gap is recorded again only for a typed command or a new container. */
export function withGaps(
  state: RuntimeState,
  { gaps, networks }: Pick<TaskContext, "gaps" | "networks">,
): RuntimeState {
  const fresh = gaps.filter(({ what }) => networks?.isTraced === true || state.recentGaps?.includes(what) !== true);
  if (fresh.length === 0) return state;
  const recentGaps = [...new Set([...fresh.map(({ what }) => what), ...(state.recentGaps ?? [])])].slice(0, GAPS_MAX);
  return { ...state, recentGaps, gaps: [...(state.gaps ?? []), ...fresh].slice(0, GAPS_MAX) };
}

/** The explanation of the latest gap that the programs of this step have met. */
export function gapOf({ gaps }: TaskContext): { readonly gap?: string } {
  const gap = gaps.at(-1);
  if (gap === undefined) return {};
  const [program] = gap.command.split(" ");
  return { gap: gap.what.startsWith(program) ? explanationOf(gap) : `${program}: ${explanationOf(gap)}` };
}

/** A hook may be waiting for what cannot happen here, and would keep its Pod from starting without any message. */
const HOOK_PATIENCE_MILLIS: Millis = 10_000;

export function withCommandGap(command: ExecCommand, context: TaskContext): ExecCommand {
  if (context.gaps.length === 0) return command;
  const isEndless = command.isHook === true && command.isLeft !== true && command.until === undefined;
  return { ...command, ...gapOf(context), ...(isEndless && { until: context.now + HOOK_PATIENCE_MILLIS }) };
}

/** Remembers a gap of the main process. The log gets it once, if the script has redirected the message. */
export function withMainGap(container: Container, context: TaskContext): Container {
  const { gap } = gapOf(context);
  if (gap === undefined || gap === container.view.gap) return container;
  const what = context.gaps.at(-1)?.what ?? "";
  const isLogged = container.log.some(({ text }) => text.includes(what));
  const lines = isLogged ? [] : [{ at: context.now, stream: "stderr", text: `workbook: ${gap}` } as const];
  return withLog({ ...container, view: { ...container.view, gap } }, lines);
}

const GAPS_MAX = 20;

export function withGapNotes(outcome: Outcome<RuntimeState>): Outcome<RuntimeState> {
  if (outcome.state.gaps === undefined) return outcome;
  const { gaps, ...state } = outcome.state;
  return { state, effects: [...gaps.map(gapNote), ...outcome.effects] };
}

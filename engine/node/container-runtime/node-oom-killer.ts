// The node's OOM killer, which kills the container with the highest badness score when memory runs out.
// Follows Linux mm/oom_kill.c and kubernetes v1.36 pkg/kubelet/oom.
import { asGlobalOomKill } from "./oom-kills.ts";
import type { Effect, Moment, Outcome } from "../../foundations/kernel/process.ts";
import { get, values } from "../../foundations/kernel/sorted-map.ts";
import { injectContainerFault } from "./inject-fault.ts";
import { affectsNodeLoad, checkLoadThresholds, memoryOf, memoryReaches } from "../os/processes/node-load.ts";
import { type Container, type RuntimeState, sandboxOf } from "../state.ts";

/** Checks the node's load if a step of the container, or of the node's shell, may have raised it by much. */
export function checkLoadIfGrown(
  before: RuntimeState,
  outcome: Outcome<RuntimeState>,
  id: string,
  moment: Moment,
): Outcome<RuntimeState> {
  const { state } = outcome;
  const mayHaveGrown =
    before.hostVolumes !== state.hostVolumes || affectsNodeLoad(state, get(state.containers, id), moment.now);
  return mayHaveGrown ? withLoadChecked(outcome, moment) : outcome;
}

export function withLoadChecked({ state, effects }: Outcome<RuntimeState>, moment: Moment): Outcome<RuntimeState> {
  const afterLoadCheck = checkLoadThresholds(state, moment.now);
  const afterOomKill = runOomKiller(afterLoadCheck.state, moment);
  return { state: afterOomKill.state, effects: [...effects, ...afterLoadCheck.effects, ...afterOomKill.effects] };
}

/** Kills a container if the node is out of memory. Otherwise, schedules a wake for when it will be. */
export function runOomKiller(state: RuntimeState, moment: Moment): Outcome<RuntimeState> {
  const capacity = state.settings.node.memoryBytes;
  if (capacity === undefined) return { state, effects: [] };
  const at = memoryReaches(state, capacity, moment.now);
  if (at === undefined) return { state, effects: [] };
  if (at > moment.now) return { state, effects: [{ kind: "wake", key: "starve", at }] };
  const victim = victimOf(state, capacity, moment);
  return victim === undefined ? { state, effects: [] } : killVictim(state, victim, moment);
}

/** Source: Linux mm/oom_kill.c oom_badness: memory in use, plus oom_score_adj thousandths of all memory. */
function victimOf(state: RuntimeState, capacity: number, { now }: Moment): Container | undefined {
  const badness = (container: Container): number =>
    memoryOf(container, now) + ((container.config.oomScoreAdjust ?? 0) * capacity) / 1000;
  const running = values(state.containers).filter(({ main }) => main !== undefined);
  return running.toSorted((a, b) => badness(b) - badness(a))[0];
}

function killVictim(state: RuntimeState, victim: Container, moment: Moment): Outcome<RuntimeState> {
  const config = sandboxOf(state, victim)?.config;
  const target = { namespace: config?.namespace ?? "", pod: config?.name ?? "", container: victim.view.name };
  const outcome = injectContainerFault(state, { kind: "disturb", ...target, change: "oom" }, moment);
  const [command = ""] = victim.config.command.toReversed();
  const name = victim.main?.kind === "server" ? victim.main.program.name : command.split(" ")[0];
  const process = name.slice(name.lastIndexOf("/") + 1);
  const notification: Effect = { kind: "send", to: state.settings.kubelet, message: { kind: "system-oom", process } };
  const next = runOomKiller(asGlobalOomKill(outcome.state, victim, moment.now), moment);
  return { state: next.state, effects: [...outcome.effects, notification, ...next.effects] };
}

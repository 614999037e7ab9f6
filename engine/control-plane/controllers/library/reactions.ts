// Applies the results of event handlers, and changes of leadership, to a controller's work queue.
import type { StoredObject } from "../../../api/object.ts";
import { type Change, difference } from "../../../api-client/informer.ts";
import { emptyQueue, enqueue, enqueueAt } from "../../../api-client/work-queue.ts";
import { forEach } from "../../../foundations/kernel/sorted-map.ts";
import { listerOf } from "./cache.ts";
import type { Reaction } from "../controller.ts";
import type { ControllerTurn, CustomWatch } from "./controller-state.ts";
import type { ControllerContext } from "./sync.ts";

export function situationOf<Memory>(turn: ControllerTurn<Memory>): ControllerContext<Memory> {
  const { memory, informers, birth } = turn.state;
  const { epochMillis, settings } = birth;
  return { lister: listerOf(informers), memory, now: turn.now, epochMillis, settings };
}

export function applyReaction<Memory>(turn: ControllerTurn<Memory>, reaction: Reaction<Memory>): void {
  if (reaction.memory !== undefined) turn.state.memory = reaction.memory;
  if (reaction.keys.length === 0) return;
  let { queue } = turn.state;
  for (const entry of reaction.keys) {
    if (typeof entry === "string") queue = enqueue(queue, entry);
    else if (entry.afterMillis <= 0) queue = enqueue(queue, entry.key);
    else queue = enqueueAt(queue, entry.key, turn.now + entry.afterMillis);
  }
  turn.state.queue = queue;
}

export function reactToCustom<Memory>(
  turn: ControllerTurn<Memory>,
  { kind, informer }: CustomWatch,
  changes: readonly Change<StoredObject>[],
): void {
  for (const change of changes) {
    const reaction = turn.controller.reactToCustom?.(
      { resource: informer.source.resource, kind },
      change,
      situationOf(turn),
    );
    if (reaction !== undefined) applyReaction(turn, reaction);
  }
}

/** Treats every cached object as newly added, because the controller ignored changes while it was not leading. */
export function startLeading<Memory>(turn: ControllerTurn<Memory>): void {
  if (turn.state.isLeading) return;
  turn.state.isLeading = true;
  for (const [index, informer] of turn.state.informers.entries()) {
    const react = turn.controller.watches[index]?.react;
    if (react === undefined || !informer.synced) continue;
    forEach(informer.items, (after, key) =>
      applyReaction(turn, react({ key, before: undefined, after }, situationOf(turn))),
    );
  }
  for (const watch of turn.state.customWatches ?? [])
    reactToCustom(turn, watch, difference(null, watch.informer.items));
}

/** Discards all work in progress, because a real controller manager exits when it loses the Lease. */
export function stopLeading<Memory>(turn: ControllerTurn<Memory>): void {
  const { state, controller } = turn;
  state.isLeading = false;
  state.queue = emptyQueue;
  state.conversations = null;
  state.exchanges = null;
  state.memory = controller.memory;
  state.written = null;
}

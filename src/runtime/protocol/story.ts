// A story is one of a lab's fault schedules, played in a cluster with a terminal. Its moves are the faults.
import type { World } from "@workbook/engine";
import { type Drawn, type Lab, type Move, moved } from "@workbook/labs";

/** The serializable part of a story, from which it can be restored. */
export interface SavedStory {
  readonly startedAt: number;
  readonly drawn: Drawn;
  /** How many of the moves have happened. */
  readonly done: number;
}

export interface Story extends SavedStory {
  readonly moves: readonly Move[];
  readonly endsAt: number;
}

export function saveStory({ startedAt, drawn, done }: Story): SavedStory {
  return { startedAt, drawn, done };
}

/** `world` must be the one in which the story began. */
export function restoreStory(lab: Lab, world: World, { drawn, done }: SavedStory): Story {
  return { ...storyFor(lab, world, drawn), done };
}

/** Starts a fault schedule now. */
export function storyFor(lab: Lab, world: World, drawn: Drawn): Story {
  const startedAt = world.simulation.now;
  const moves = lab.play.moves(drawn, world);
  return { startedAt, drawn, moves, done: 0, endsAt: startedAt + lab.play.lengthMillis(drawn) };
}

/** When the next fault comes. */
export function nextMoveAt(story: Story | undefined): number | undefined {
  const move = story?.moves[story.done];
  return story === undefined || move === undefined ? undefined : story.startedAt + move.atMillis;
}

/** The world with the next fault in it. */
export function withNextMove(story: Story, world: World): { readonly story: Story; readonly world: World } {
  const move = story.moves[story.done];
  const next = { ...story, done: story.done + 1 };
  return { story: next, world: move === undefined ? world : moved(world, move) };
}

/** Rewinds a story. Returns undefined if it had not begun by then. */
export function storyAt(story: Story | undefined, at: number): Story | undefined {
  if (story === undefined || story.startedAt > at) return undefined;
  return { ...story, done: story.moves.filter((move) => story.startedAt + move.atMillis <= at).length };
}

export function isOver(story: Story, world: World): boolean {
  return world.simulation.now >= story.endsAt;
}

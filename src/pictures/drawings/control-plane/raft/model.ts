// The data of the raft drawing in a figure: a level's scene (key-model.ts) over time, and the messages between the
// members. Times are milliseconds on the simulation's clock.
import type { KeyScene } from "./key-model.ts";

export interface RaftPicture {
  /** Oldest first. A figure whose cluster keeps running has only one, for the present. */
  readonly frames: readonly RaftFrame[];
  /** Every message that is under way at some time in those frames. */
  readonly flights: readonly RaftMessage[];
}

/** The drawing shows a frame until the time of the next one. */
export interface RaftFrame {
  readonly at: number;
  readonly scene: KeyScene;
}

/** `sentAt` is unknown if the message was already under way in the first frame. */
export type RaftMessage = KeyScene["flights"][number] & { readonly sentAt: number | undefined };

export const LAB_VIEWS = [
  "address",
  "browser",
  "charts",
  "cluster",
  "metrics",
  "network",
  "object",
  "pod",
  "scheduler",
  "timeline",
] as const;

/** A view that a lab can ask for. The workbench adds the etcd view if the cluster has several members. */
export type LabView = (typeof LAB_VIEWS)[number];

export const REPLAY_VIEWS = [
  "copies",
  "gates",
  "journey",
  "lanes",
  "lifelines",
  "linked",
  "memory",
  "relay",
  "rooms",
  "scaling",
  "wiring",
] as const;

/** A drawing for a lab's replays. Its other fields are the drawing's options. */
export interface ReplayPicture {
  readonly view: string;
  /** The checks and questions whose replays it draws. */
  readonly for: readonly string[];
  readonly [option: string]: unknown;
}

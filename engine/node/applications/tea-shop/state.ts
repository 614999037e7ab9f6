import type { Millis } from "../../../foundations/kernel/process.ts";

export type ShopProgram = "web" | "api" | "worker" | "report" | "migrate" | "order-store";

/** What a process of the tea shop has in its memory. */
export interface ShopState {
  readonly program: ShopProgram;
  readonly version: string;
  /** The values that /metrics shows, by series. */
  readonly metrics: Readonly<Record<string, number>>;
  readonly isListening?: true;
  readonly isStopping?: true;
  /** The receipt that a worker is sending. */
  readonly receipt?:
    | {
        readonly reference: string;
        readonly packets: number;
      }
    | undefined;
  /** The error that a worker has logged last, and does not repeat. */
  readonly problem?: string | undefined;
  /** A worker is waiting to hear of a new job, or to try again. */
  readonly isResting?: boolean;
  /** When a worker last began to ask for a job. */
  readonly askedAt?: Millis;
  /** The report that is still to be sent. */
  readonly summary?: string;
}

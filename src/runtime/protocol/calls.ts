// The messages of a call to the worker. `src/worker/handlers.ts` has the methods.

/** Answers a call. A generator can be cancelled, and lets other calls run, wherever it yields. */
export type Handler = (args: never, onProgress: (progress: unknown) => void) => unknown;

export type ArgsOf<Method extends Handler> = Parameters<Method>[0];

export type ProgressOf<Method extends Handler> = Parameters<Method>[1] extends (progress: infer Progress) => void
  ? Progress
  : never;

export type ResultOf<Method extends Handler> =
  ReturnType<Method> extends Generator<void, infer Result> ? Result : ReturnType<Method>;

export interface Failure {
  readonly kind: "failed";
  readonly message: string;
}

export type Reply<Result> =
  | { readonly kind: "done"; readonly value: Result }
  | { readonly kind: "cancelled" }
  /** The call made no progress for this long, so its worker was ended. */
  | { readonly kind: "stopped"; readonly seconds: number }
  | Failure;

export type CallMessage =
  | {
      readonly kind: "call";
      readonly id: number;
      readonly method: string;
      readonly args: unknown;
    }
  | { readonly kind: "cancel"; readonly id: number };

export type CallEvent =
  /** Precedes each uninterrupted piece of a call's work, so that the page knows which call is stuck. */
  | { readonly kind: "running"; readonly id: number }
  | {
      readonly kind: "progress";
      readonly id: number;
      readonly progress: unknown;
    }
  /** Every call gets one, also after it was cancelled. */
  | {
      readonly kind: "reply";
      readonly id: number;
      readonly reply: Reply<unknown>;
    }
  /** The worker waits for a script, which is not the fault of a call. */
  | { readonly kind: "loading"; readonly isLoading: boolean }
  /** The worker cannot be used any more. */
  | { readonly kind: "broken"; readonly message: string };

export function failureOf(error: unknown): Failure {
  return { kind: "failed", message: error instanceof Error ? error.message : String(error) };
}

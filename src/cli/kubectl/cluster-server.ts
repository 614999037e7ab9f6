import type { ApiRequest, CommandAnswer, CommandAsk } from "@workbook/engine";
import type { Target } from "../cluster-client/target.ts";

export type ProxyRequest = Extract<CommandAsk, { readonly kind: "proxy" }>;

/** The API server as a command outside the engine sees it. */
export interface ClusterServer {
  /** Sends one request and returns its response. */
  exchange(request: ApiRequest, target: Target): Promise<CommandAnswer>;
  /** Opens a stream. Streams are numbered in the order in which they are opened. */
  open(request: ApiRequest, target: Target): Promise<CommandAnswer>;
  /** Returns a stream's next event, or `timeout`. */
  next(stream: number, timeoutMillis: number | undefined): Promise<CommandAnswer>;
  /** Serves the API, or one of its subpaths, on a local port until `close`. Port 0 selects a free port. */
  proxy(request: ProxyRequest): Promise<CommandAnswer>;
  feed(stream: number, channel: number, text: string): void;
  /** Starts interactive input. Returns whether the remote side echoes keys. */
  beginTyping(): boolean;
  /** Lets time pass. */
  sleep(millis: number): Promise<void>;
  /** Milliseconds since 1970. */
  now(): number;
  close(): void;
}

/** Buffers a stream's events for a single reader. */
export class StreamEventQueue {
  private readonly queue: CommandAnswer[] = [];
  private waiting: ((event: CommandAnswer) => void) | undefined;
  private ended: CommandAnswer | undefined;

  push(event: CommandAnswer): void {
    if (event.kind === "closed") this.ended ??= event;
    const receive = this.waiting;
    if (receive === undefined) {
      if (event.kind !== "closed") this.queue.push(event);
      return;
    }
    this.waiting = undefined;
    receive(event);
  }

  async next(timeoutMillis: number | undefined): Promise<CommandAnswer> {
    const ready = this.queue.shift() ?? this.ended;
    if (ready !== undefined) return ready;
    return await new Promise((resolve) => {
      const timer =
        timeoutMillis === undefined
          ? undefined
          : setTimeout(() => {
              this.waiting = undefined;
              resolve({ kind: "timeout" });
            }, timeoutMillis);
      this.waiting = (event) => {
        clearTimeout(timer);
        resolve(event);
      };
    });
  }
}

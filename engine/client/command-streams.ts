import type { FromServer, WatchEvent } from "../api/wire.ts";
import type { Address, Effect } from "../kernel/process.ts";
import type { CommandAnswer } from "./command.ts";

/** An open stream: what has arrived and was not read yet. */
export interface Stream {
  readonly exchange: number;
  /** Set where it is not the API server that sends. */
  readonly from?: Address;
  /** The API server that it was opened to. */
  readonly server?: Address;
  readonly arrived: readonly CommandAnswer[];
}

export function arrivals(
  message: Extract<FromServer, { readonly kind: "events" | "stream" | "closed" }>,
): CommandAnswer[] {
  switch (message.kind) {
    case "events":
      return message.events.map((event: WatchEvent) => ({ kind: "event", event }));
    case "stream":
      return [{ kind: "data", channel: message.channel, text: message.text }];
    case "closed":
      return [message.status === undefined ? { kind: "closed" } : { kind: "closed", status: message.status }];
  }
}

export function hangUp({ exchange: id, from, server }: Stream, usual: Address): Effect {
  if (from !== undefined) return { kind: "send", to: from, message: { kind: "cancel-watch", id } };
  return { kind: "send", to: server ?? usual, message: { kind: "hang-up", id } };
}

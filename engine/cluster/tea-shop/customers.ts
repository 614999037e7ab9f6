// Customers who order from the tea shop at a steady pace. Each order is really sent, and costs steps.
import type { Address, Effect, Millis, Outcome, Process } from "../../foundations/kernel/process.ts";
import type { Answer, Exchange } from "../../network/stack/exchange.ts";
import { LEDGER } from "../../node/applications/tea-shop/events.ts";
import type { CustomerEvent } from "./ledger.ts";

export interface ShopCustomers {
  /** Their orders have the references NAME-1, NAME-2 and so on. */
  readonly name: string;
  /** The shop whose health they count for, and the namespace of `service`. The default is `default`. */
  readonly namespace?: string;
  /** A Service, which they call from `node`, or else from the first node. */
  readonly service?: string;
  readonly node?: string;
  /** Instead, the address of a load balancer, which they call from the internet. */
  readonly address?: string;
  /** The default is 80, or 443 with `https`. */
  readonly port?: number;
  readonly host?: string;
  /** They accept any certificate. */
  readonly https?: boolean;
  /** The time between two orders. The default is 10. */
  readonly everySeconds?: number;
  /** How many orders they place. The default is no limit. */
  readonly orders?: number;
  /** The packets of tea in each order, from 1 to 10. The default is 1. */
  readonly quantity?: number;
}

/** The orders of a time that is skipped: see quiet-orders.ts. */
export interface QuietOrders {
  readonly everySeconds: number;
  /** Before the last five minutes, which keeps the data small. It is a multiple of `everySeconds`, which is the default. */
  readonly earlierEverySeconds?: number;
  /** The packets in an order, if the workers have time for its receipt. The default is 1. */
  readonly quantity?: number;
  /** The StatefulSet that stores the orders. */
  readonly database: string;
  /** The StatefulSets of the Redis servers whose data an order changes. */
  readonly redis?: readonly string[];
  /** The Deployment to which a CronJob posts a report. */
  readonly reports?: {
    readonly recipient: string;
    readonly path: string;
    readonly everySeconds: number;
  };
}

export interface CustomersSettings extends ShopCustomers {
  /** The node's runtime or the cloud's load balancer, and the address to call. */
  readonly via: Address;
  readonly ip: string;
}

interface State {
  readonly settings: CustomersSettings;
  readonly placed: number;
  /** The orders that have no response yet. */
  readonly open: readonly {
    readonly id: number;
    readonly at: Millis;
  }[];
}

type Message =
  | { readonly kind: "wake"; readonly key: string }
  | {
      readonly kind: "connected" | "outside-answer";
      readonly id: number;
      readonly answer: Answer | { readonly kind: "dropped" };
    }
  | {
      readonly kind: "pace";
      readonly everySeconds: number;
    }
  | { readonly kind: "refused" };

/** Longer than `web` waits for the API, so that a customer sees its error. */
const PATIENCE_MILLIS: Millis = 6000;
const NEXT = "next";
const TEAS = ["sencha", "assam", "rooibos"];

export const shopCustomers: Process<State, Message> = {
  name: "shop-customers",
  start: ({ settings, now }) => ({
    state: { settings: settings as CustomersSettings, placed: 0, open: [] },
    effects: [
      { kind: "spawn", address: LEDGER, program: "shop-ledger", settings: null, ifAbsent: true },
      { kind: "wake", key: NEXT, at: now },
    ],
  }),
  step: (state, message, { now }) => {
    if (message.kind === "wake")
      return message.key === NEXT
        ? placeOrder(state, now)
        : finish(state, Number(message.key), { kind: "silent" }, now);
    if (message.kind === "pace")
      return { state: { ...state, settings: { ...state.settings, everySeconds: message.everySeconds } }, effects: [] };
    // Lost packets are noticed only when the time is up.
    if (message.kind === "refused" || message.answer.kind === "dropped" || message.answer.kind === "silent")
      return { state, effects: [] };
    return finish(state, message.id, message.answer, now);
  },
};

function placeOrder(state: State, now: Millis): Outcome<State> {
  const { name, namespace = "default", address, via, ip, everySeconds = 10, orders = Infinity } = state.settings;
  const id = state.placed + 1;
  const request = { id, ip, exchange: exchangeOf(state.settings, id) };
  const message =
    address === undefined
      ? { kind: "connect", ...request, isFromHere: true }
      : { kind: "outside-request", ...request, timeLimitMillis: PATIENCE_MILLIS, isTraced: false };
  return {
    state: { ...state, placed: id, open: [...state.open, { id, at: now }] },
    effects: [
      tell({ kind: "placed", reference: `${name}-${id}`, namespace }),
      { kind: "send", to: via, message },
      { kind: "wake", key: String(id), at: now + PATIENCE_MILLIS },
      ...(id < orders ? [{ kind: "wake", key: NEXT, at: now + Math.ceil(everySeconds * 1000) } as const] : []),
    ],
  };
}

/** What the order with this number asks for. */
export function teaOf(id: number): string {
  return TEAS[id % TEAS.length] ?? "";
}

function exchangeOf(settings: CustomersSettings, id: number): Exchange {
  const { name, ip, https = false, port = https ? 443 : 80, host = ip, quantity = 1 } = settings;
  const body = `reference=${name}-${id}&tea=${teaOf(id)}&quantity=${quantity}`;
  return { kind: "http", method: "POST", host, port, path: "/orders", body, isTls: https, isRoutine: true };
}

function finish(state: State, id: number, answer: Answer, now: Millis): Outcome<State> {
  const order = state.open.find((one) => one.id === id);
  if (order === undefined) return { state, effects: [] };
  const reference = `${state.settings.name}-${id}`;
  const isLate = now - order.at + ("latencyMillis" in answer ? answer.latencyMillis : 0) >= PATIENCE_MILLIS;
  return {
    state: { ...state, open: state.open.filter((one) => one !== order) },
    effects: [
      { kind: "cancel", key: String(id) },
      tell({ kind: "answered", reference, result: isLate ? "timeout" : resultOf(answer, reference) }),
    ],
  };
}

/** Only a response that names the order accepts it, so that no other server can pass for the shop. */
function resultOf(answer: Answer, reference: string): string {
  if (answer.kind !== "http") return "refused";
  return answer.status < 300 && answer.body?.includes(` ${reference}.`) === true ? "accepted" : String(answer.status);
}

function tell(message: CustomerEvent): Effect {
  return { kind: "send", to: LEDGER, message };
}

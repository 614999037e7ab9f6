// Real HTTP clients, which never retry.
import { Agent, request, type RequestOptions } from "node:http";
import { sleep, stopwatch, type Trial } from "./trial.ts";

const TIMEOUT_MILLIS = 10_000;
const REQUESTS_MAX = 10_000;

export interface Traffic {
  readonly requests: number;
  readonly lost: number;
  readonly errors: Counts;
  /** The whole seconds since the start in which lost requests were sent, as ranges. */
  readonly lostDuring: readonly (readonly [from: number, to: number])[];
  readonly slowestSeconds: number;
}

interface Client {
  readonly url: string;
  readonly perSecond: number;
  readonly keepAlive?: boolean;
}

interface Reply {
  readonly isOk: boolean;
  /** The body, or else the status or the error's code. */
  readonly text: string;
}

export type Counts = Readonly<Record<string, number>>;

/** Sends requests at a steady rate, and returns the function that stops them. */
export function startTraffic(
  { signal }: Pick<Trial, "signal">,
  { url, perSecond, keepAlive = false }: Client,
): () => Promise<Traffic> {
  const agent = new Agent({ keepAlive });
  const elapsed = stopwatch();
  const pending: Promise<Reply & { readonly second: number; readonly took: number }>[] = [];
  const timer = setInterval(() => {
    if (signal.aborted || pending.length >= REQUESTS_MAX) return clearInterval(timer);
    const second = Math.floor(elapsed());
    const took = stopwatch();
    pending.push(send(url, { agent }).then((reply) => ({ ...reply, second, took: took() })));
  }, 1000 / perSecond);
  return async () => {
    // A kube-proxy may still be catching up with the last change.
    await sleep(3);
    clearInterval(timer);
    const replies = await Promise.all(pending);
    agent.destroy();
    const lost = replies.filter(({ isOk }) => !isOk);
    return {
      requests: replies.length,
      lost: lost.length,
      errors: countsOf(lost.map(({ text }) => text)),
      lostDuring: rangesOf(lost.map(({ second }) => second)),
      slowestSeconds: Math.max(0, ...replies.filter(({ isOk }) => isOk).map(({ took }) => took)),
    };
  };
}

/** Keeps connections that send their next request as soon as they have a reply, and are therefore never idle. */
export function startBusyConnections(
  { signal }: Trial,
  url: string,
): () => Promise<Pick<Traffic, "requests" | "lost">> {
  const replies: Reply[] = [];
  const stopping = new AbortController();
  const ended = AbortSignal.any([signal, stopping.signal]);
  const connections = Array.from({ length: 20 }, async (_, index) => {
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    await sleep(index / 5);
    while (!ended.aborted && replies.length < REQUESTS_MAX) replies.push(await send(url, { agent }));
    agent.destroy();
  });
  return async () => {
    stopping.abort();
    await Promise.all(connections);
    return { requests: replies.length, lost: replies.filter(({ isOk }) => !isOk).length };
  };
}

export function send(url: string, options: RequestOptions = {}): Promise<Reply> {
  return new Promise((resolve) => {
    const fail = ({ code = "error" }: NodeJS.ErrnoException): void => resolve({ isOk: false, text: code });
    request(url, { agent: false, signal: AbortSignal.timeout(TIMEOUT_MILLIS), ...options }, (response) => {
      const isOk = response.statusCode === 200;
      response
        .toArray()
        .then((body) => resolve({ isOk, text: isOk ? body.join("").trim() : String(response.statusCode) }), fail);
    })
      .on("error", fail)
      .end();
  });
}

/** Sends requests one after the other, and counts each reply. */
export async function sample(url: string, count: number): Promise<Counts> {
  const texts: string[] = [];
  while (texts.length < count) texts.push((await send(url)).text);
  return countsOf(texts);
}

export function countsOf(texts: readonly string[]): Counts {
  const counts: Record<string, number> = {};
  for (const text of texts) counts[text] = (counts[text] ?? 0) + 1;
  return counts;
}

export function lastLossOf({ lostDuring }: Traffic): number {
  return lostDuring.at(-1)?.[1] ?? 0;
}

function rangesOf(seconds: readonly number[]): Traffic["lostDuring"] {
  const ranges: [number, number][] = [];
  for (const second of seconds) {
    const last = ranges.at(-1);
    if (last !== undefined && second <= last[1]) last[1] = second + 1;
    else ranges.push([second, second + 1]);
  }
  return ranges;
}

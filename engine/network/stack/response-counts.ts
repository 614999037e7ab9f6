import type { Millis } from "../../foundations/kernel/process.ts";
import type { Answer } from "./exchange.ts";

/** How many responses a server has sent, by `responseKey`. */
export type ResponseCounts = Readonly<Record<string, number>>;

/** The method, the status and the duration, such as `GET 200 12`. */
export function responseKey(method: string | undefined, answer: Extract<Answer, { readonly kind: "http" }>): string {
  return `${method ?? "GET"} ${answer.status} ${answer.latencyMillis + (answer.waitedMillis ?? 0)}`;
}

export function parseResponseKey(key: string): {
  readonly method: string;
  readonly code: string;
  readonly millis: Millis;
} {
  const [method, code = "", millis] = key.split(" ");
  return { method, code, millis: Number(millis) };
}

export function addResponses(counts: ResponseCounts, added: ResponseCounts): ResponseCounts {
  const sum = { ...counts };
  for (const [key, count] of Object.entries(added)) sum[key] = (sum[key] ?? 0) + count;
  return sum;
}

import type { Exchange } from "../../../network/stack/exchange.ts";
import type { TaskContext } from "../../os/processes/task.ts";

export type WebRequest = Extract<Exchange, { readonly kind: "http" }> & {
  /** The source address, as the server sees it. */
  readonly client: string;
  /** The tag of the server's image. */
  readonly version: string;
};

export interface WebResponse {
  readonly status: number;
  readonly body: string;
  readonly location?: string;
}

/** Computes a response inside the server's container, so it can read files and connect to other servers. */
export type Application = (request: WebRequest, context: TaskContext) => WebResponse;

export function pathOf({ path }: WebRequest): string {
  return path.split("?")[0];
}

export function queryOf({ path }: WebRequest): string {
  return path.split("?").slice(1).join("?");
}

export function parameterOf(request: WebRequest, name: string): string | undefined {
  const pair = queryOf(request)
    .split("&")
    .findLast((entry) => entry.startsWith(`${name}=`));
  const text = pair?.slice(name.length + 1).replaceAll("+", " ");
  try {
    return text === undefined ? undefined : decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function unsupported(what: string): WebResponse {
  return { status: 501, body: `workbook: not simulated: ${what}\n` };
}

// Simulates wget of BusyBox 1.36 (networking/wget.c). Not modeled: progress meters.
import { HTTP_REASON_PHRASES } from "../../../network/stack/http-messages.ts";
import { type Options, optionsOf } from "../options.ts";
import { gapInResponse } from "../../kernel/not-simulated.ts";
import { notSimulated, type ToolResult } from "../tool.ts";
import {
  fetchWithRedirects,
  type FetchResponse,
  headerProblem,
  headersOf,
  type RedirectHop,
  transferEach,
  urlProblem,
  type WebRequestOptions,
  type WebTarget,
  targetOf,
  type WebSteps,
  type WebCall,
  writeTextFile,
} from "./request.ts";

function fail(stderr: string): ToolResult {
  return { code: 1, stdout: "", stderr };
}

/** Letters of options that have only a long name. */
const SPIDER = "\u0001";
const POST = "\u0002";
const NO_CHECK = "\u0003";
const HEADER = "\u0004";

/** `wget [-q] [-S] [-O FILE] [-T SECONDS] [--spider] [--header LINE] [--post-data TEXT] URL`. */
export function* wget(call: WebCall): WebSteps<ToolResult> {
  const options = optionsOf(call.words, {
    letters: `qSO:T:${HEADER}:${SPIDER}${POST}:${NO_CHECK}`,
    long: {
      quiet: "q",
      "server-response": "S",
      "output-document": "O",
      timeout: "T",
      header: HEADER,
      spider: SPIDER,
      "post-data": POST,
      "no-check-certificate": NO_CHECK,
    },
  });
  const urls = options.operands;
  const isJoined = urls.length > 1 && !["-", "/dev/null"].includes(options.value("O") ?? "-");
  const unsupported =
    options.unknown ??
    headerProblem(options.values(HEADER)) ??
    urls.map(urlProblem).find(Boolean) ??
    (isJoined ? "several URLs in one file" : undefined);
  if (unsupported !== undefined) return notSimulated("wget", unsupported);
  return urls.length === 0
    ? fail("wget: missing URL\n")
    : yield* transferEach(urls, (url) => download(options, url), true);
}

function* download(options: Options, url: string): WebSteps<ToolResult> {
  const isLoud = !options.has("q");
  const body = options.value(POST);
  const seconds = Number(options.value("T") ?? "");
  const request: WebRequestOptions = {
    headers: { "user-agent": "Wget", connection: "close", ...headersOf(options.values(HEADER)) },
    ...(body === undefined ? {} : { method: "POST", body }),
    ...(seconds > 0 ? { timeLimitMillis: seconds * 1000 } : {}),
    ...(options.has("S") ? { showsHead: true } : {}),
  };
  const { hops, last } = yield* fetchWithRedirects(targetOf(url), request, (target) => target);
  const head = hops
    .map((hop) => (isLoud ? formatConnecting(hop) : "") + (options.has("S") ? formatResponseHead(hop) : ""))
    .join("");
  const { target, outcome } = last;
  if (outcome.kind === "not-simulated") return notSimulated("wget", outcome.what);
  if (outcome.kind === "unknown") return fail(`wget: bad address '${target.host}'\n`);
  const result = bodyOrError(outcome.answer, outcome.ip, options.has("T"));
  if ("problem" in result)
    return { ...fail(`${head}wget: ${result.problem}\n`), notSimulated: gapInResponse(outcome.answer, "wget") };
  if (options.has(SPIDER)) return { code: 0, stdout: "", stderr: `${head}${isLoud ? "remote file exists\n" : ""}` };
  return yield* saveBody(result.body, options.value("O") ?? defaultFileName(target), { head, isLoud });
}

function formatConnecting({ target: { authority, port }, outcome }: RedirectHop): string {
  return outcome.kind === "got" ? `Connecting to ${authority} (${outcome.ip}:${port})\n` : "";
}

/** `-S` prints only the status line of an error, and the headers of a redirect up to `Location`. */
function formatResponseHead({ outcome }: RedirectHop): string {
  if (outcome.kind !== "got" || outcome.answer.kind !== "http") return "";
  const { head = [], status, location } = outcome.answer;
  if (head.length === 0) return "";
  const until = location === undefined ? head.length : head.findIndex((line) => /^location:/i.test(line)) + 1;
  const fullHead = location === undefined ? [...head, ""] : head.slice(0, until);
  const lines = status >= 400 ? head.slice(0, 1) : fullHead;
  return lines.map((line) => `  ${line}\n`).join("");
}

function bodyOrError(
  response: FetchResponse,
  ip: string,
  hasTimeout: boolean,
): { readonly body: string } | { readonly problem: string } {
  switch (response.kind) {
    case "http":
      if (response.status < 400) return { body: response.body ?? "" };
      return {
        problem: `server returned error: HTTP/1.1 ${response.status} ${HTTP_REASON_PHRASES[response.status] ?? ""}`,
      };
    case "refused":
      return { problem: `can't connect to remote host (${ip}): Connection refused` };
    case "unreachable":
      return { problem: `can't connect to remote host (${ip}): No route to host` };
    case "dropped":
      if (!hasTimeout) return { problem: `can't connect to remote host (${ip}): Connection timed out` };
      return { problem: "download timed out" };
    case "accepted":
      return { problem: "error getting response" };
    default:
      return { problem: "download timed out" };
  }
}

/** The last part of the path, index.html where there is none. */
function defaultFileName({ path }: WebTarget): string {
  const name = path.split("?")[0]?.split("/").at(-1);
  return name === "" ? "index.html" : name;
}

interface LogOptions {
  readonly head: string;
  readonly isLoud: boolean;
}

function* saveBody(body: string, path: string, { head, isLoud }: LogOptions): WebSteps<ToolResult> {
  if (path === "-")
    return { code: 0, stdout: body, stderr: isLoud ? `${head}writing to stdout\nwritten to stdout\n` : head };
  const problem = yield* writeTextFile(body, path);
  if (problem !== undefined) return fail(`${head}wget: can't open '${path}': ${problem}\n`);
  return { code: 0, stdout: "", stderr: isLoud ? `${head}saving to '${path}'\n'${path}' saved\n` : head };
}

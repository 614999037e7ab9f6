// What `npm start` serves during the build: a page of progress, and then the book, whose requests for data wait for their simulations.
import { EventEmitter, once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { extname, join } from "node:path";
import type { Interceptor } from "../../server/static-site.ts";
import { root } from "../run.ts";
import { afterLine, NOTHING_BUILT } from "./build-progress.ts";
import { progressPage } from "./progress-page.ts";

/** What a reader waits for: a language that is not bundled yet, or a data file, which build-site.ts then answers. */
export type BuildRequest =
  | { readonly kind: "language"; readonly directory: string }
  | { readonly kind: "data"; readonly path: string };

/** What build-site.ts sends. */
export type BuildMessage =
  | { readonly kind: "started" }
  | {
      readonly kind: "bundled";
      /** The language's directory, which is empty for the first. */
      readonly directory: string;
      /** The HTML to serve for each of its pages. */
      readonly page: string;
    }
  /** The language has its rendered pages and its search. */
  | { readonly kind: "finished"; readonly directory: string }
  | { readonly kind: "answered"; readonly path: string };

export interface UnfinishedSite {
  readonly intercept: Interceptor;
  readonly onLine: (line: string) => void;
  readonly onMessage: (message: BuildMessage) => void;
  readonly onEnd: (status: "finished" | "failed") => void;
}

export const LANGUAGES: ReadonlySet<string> = new Set(["en", ...readdirSync(join(root, "i18n"))]);

/** These files are missing or incomplete until their language is finished. */
const WRITTEN_LATE = /(?:^|\/)(?:pagefind\/.*|sitemap\.xml|NOTICE\.txt|(?:index|404)\.html)$/;

/** Offline use needs every language. */
const WRITTEN_LAST = /(?:^|\/)(?:sw\.js|offline\.json)$/;

/** Each wait ends with an event: that of a data file's path, or this one. */
const END = "the end of the build";

/** A service worker must keep neither kind of page. */
const PAGE_HEADERS = { "content-type": "text/html; charset=utf-8", "cache-control": "no-store" };

/** Answers the requests for what is not yet in `directory`. `askFor` sends a request to the build. */
export function unfinishedSite(directory: string, askFor: (request: BuildRequest) => void): UnfinishedSite {
  let progress = NOTHING_BUILT;
  /** The page of each bundled language, by its directory. */
  const pages = new Map<string, string>();
  /** The directories of the finished languages. */
  const finished = new Set<string>();
  const answers = new EventEmitter().setMaxListeners(0);

  const waitFor = (path: string, { headers }: IncomingMessage): Promise<unknown> | undefined => {
    // A finished page registers the service worker only once.
    if (finished.size > 0 && headers["service-worker"] === "script") return once(answers, END);
    if (pages.size === 0 || !path.startsWith("assets/data/") || existsSync(join(directory, path))) return undefined;
    askFor({ kind: "data", path });
    return once(answers, path);
  };

  const isFileReady = (path: string, language: string): boolean =>
    pages.size > 0 && !WRITTEN_LAST.test(path) && (finished.has(language) || !WRITTEN_LATE.test(path));

  return {
    async intercept(path, request, response) {
      if (progress.status === "running") await waitFor(path, request);
      if (progress.status === "finished") return false;
      const [top = ""] = path.split("/");
      const language = LANGUAGES.has(top) ? top : "";
      if (progress.status === "running" && finished.has(language) && !WRITTEN_LAST.test(path)) return false;
      response.setHeader("workbook-build", progress.status);
      const page = pages.get(language);
      const isPage = namesPage(path);
      if (isPage && page === undefined) askFor({ kind: "language", directory: language });
      // After a failure, an open tab still gets the files that exist.
      const isReady = isPage ? page !== undefined && progress.status !== "failed" : isFileReady(path, language);
      if (!isReady)
        sendProgress(request, response, progressPage(progress, top, request.headers["accept-language"] ?? ""));
      else if (isPage && page !== undefined) sendPage(request, response, page);
      return response.headersSent;
    },
    onLine(line) {
      progress = afterLine(progress, line);
    },
    onMessage(message) {
      if (message.kind === "bundled") pages.set(message.directory, message.page);
      if (message.kind === "finished") finished.add(message.directory);
      if (message.kind === "answered") answers.emit(message.path);
    },
    onEnd(status) {
      progress = { ...progress, status };
      for (const path of answers.eventNames()) if (path !== "error") answers.emit(path);
    },
  };
}

function namesPage(path: string): boolean {
  return path.endsWith("/") || (extname(path) === "" && !path.startsWith("assets/"));
}

/** A script that waits for the site gets 503. A reader gets 200, because the service worker would hide an error behind its copy of the last build. */
function sendProgress({ headers }: IncomingMessage, response: ServerResponse, page: string): void {
  response
    .writeHead(headers.accept?.includes("text/html") ? 200 : 503, { ...PAGE_HEADERS, "retry-after": "1" })
    .end(page);
}

/** As in the finished site, the address of a page ends with a slash. */
function sendPage({ url }: IncomingMessage, response: ServerResponse, page: string): void {
  const { pathname, search } = new URL(`http://localhost/${url}`);
  if (pathname.endsWith("/")) response.writeHead(200, PAGE_HEADERS).end(page);
  else response.writeHead(302, { location: `./${pathname.split("/").at(-1)}/${search}` }).end();
}

// What `npm start` serves during the build: a page of progress, and then the book, whose requests for data wait for their simulations.
import { EventEmitter, once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { extname, join } from "node:path";
import { root } from "../run.mjs";
import { afterLine, NOTHING_BUILT } from "./build-progress.mjs";
import { progressPage } from "./progress-page.mjs";

const LANGUAGES = new Set(["en", ...readdirSync(join(root, "i18n"))]);

/** These files are missing or incomplete until the end. */
const WRITTEN_LAST = /(?:^|\/)(?:pagefind\/.*|sw\.js|offline\.json|sitemap\.xml|NOTICE\.txt|(?:index|404)\.html)$/;

/** A service worker must keep neither kind of page. */
const PAGE_HEADERS = { "content-type": "text/html; charset=utf-8", "cache-control": "no-store" };

/** @type {typeof import("./unfinished-site.d.mts").unfinishedSite} */
export function unfinishedSite(directory, askFor) {
  let progress = NOTHING_BUILT;
  /** @type {Map<string, string>} the page of each bundled language, by its directory */
  const pages = new Map();
  const answers = new EventEmitter().setMaxListeners(0);
  return {
    async intercept(path, request, response) {
      const isMissing = () => path.startsWith("assets/data/") && !existsSync(join(directory, path));
      if (progress.status === "running" && pages.size > 0 && isMissing()) {
        askFor(path);
        await once(answers, path);
      }
      if (progress.status === "finished") return false;
      response.setHeader("workbook-build", progress.status);
      const [top = ""] = path.split("/");
      const page = pages.get(LANGUAGES.has(top) ? top : "");
      const isPage = path.endsWith("/") || (extname(path) === "" && !path.startsWith("assets/"));
      // After a failure, an open tab still gets the files that exist.
      if (page === undefined || WRITTEN_LAST.test(path) || (isPage && progress.status === "failed"))
        sendProgress(request, response, progressPage(progress, top, request.headers["accept-language"] ?? ""));
      else if (isPage) sendPage(request, response, page);
      return response.headersSent;
    },
    onLine(line) {
      progress = afterLine(progress, line);
    },
    onMessage(message) {
      if (message.kind === "bundled") pages.set(message.directory, message.page);
      if (message.kind === "answered") answers.emit(message.path);
    },
    onEnd(status) {
      progress = { ...progress, status };
      for (const path of answers.eventNames()) if (path !== "error") answers.emit(path);
    },
  };
}

/**
 * A script that waits for the site gets 503. A reader gets 200, because the service worker would hide an error behind its copy of the last build.
 * @param {import("node:http").IncomingMessage} request
 * @param {import("node:http").ServerResponse} response
 * @param {string} page
 */
function sendProgress({ headers }, response, page) {
  response
    .writeHead(headers.accept?.includes("text/html") ? 200 : 503, { ...PAGE_HEADERS, "retry-after": 1 })
    .end(page);
}

/**
 * As in the finished site, the address of a page ends with a slash.
 * @param {import("node:http").IncomingMessage} request
 * @param {import("node:http").ServerResponse} response
 * @param {string} page
 */
function sendPage({ url }, response, page) {
  const { pathname, search } = new URL(`http://localhost/${url}`);
  if (pathname.endsWith("/")) response.writeHead(200, PAGE_HEADERS).end(page);
  else response.writeHead(302, { location: `./${pathname.split("/").at(-1)}/${search}` }).end();
}

// `npm start`: prints the address at once, shows the progress there, and serves the book while its build is still running.
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";
import { inspect } from "node:util";
import { thisHost, userLanguage } from "../../platform/platform.ts";
import { main, PlainError, root, runWithLines } from "../run.ts";
import { ensureBuilt } from "./build.ts";
import { chosenHost, serveOnChosenPort } from "./serve-site.ts";
import { type BuildMessage, LANGUAGES, unfinishedSite } from "./unfinished-site.ts";

// The bundler's cache takes 500 MB, and helps only those who build again.
process.env["DOCUSAURUS_NO_PERSISTENT_CACHE"] ??= "true";

/** The process of the build, once it has started. */
let build: ChildProcess | undefined;
/** The directory of the reader's language: that of the system, until the browser asks for a page in another. */
let readersDirectory = directoryOfUserLanguage();
const unfinished = unfinishedSite(join(root, "build"), (request) => {
  if (request.kind === "language") readersDirectory = request.directory;
  // Sending fails when the build has just ended, and its end answers the request.
  build?.send(request, () => undefined);
});

await main(async () => {
  const site = await serveOnChosenPort({ host: chosenHost(), intercept: unfinished.intercept });
  const address = addressOf(site.url, readersDirectory);
  console.log(`Open ${address} now. It shows the progress, and then the book.`);
  try {
    await installAndBuild(site.url);
    unfinished.onEnd("finished");
    console.log(`kube-workbook is ready: ${address}`);
  } catch (error) {
    print(error instanceof PlainError ? error.message : inspect(error));
    unfinished.onEnd("failed");
    // In CI, no reader would open the page or stop the server.
    if (process.env["CI"] !== undefined) site.close();
    console.error(`${site.url} shows this error too. Press Ctrl+C, correct it, and run npm start again.`);
    process.exitCode = 1;
  }
});

async function installAndBuild(url: string): Promise<void> {
  // In a process of its own, so that npm's output reaches the page too.
  const code = await runWithLines(process.execPath, ["src/tools/install/install.ts", "--reader"], { onLine: print });
  if (code !== 0) throw new PlainError("The installation failed.");
  const onMessage = (message: BuildMessage): void => {
    unfinished.onMessage(message);
    if (message.kind === "bundled")
      console.log(`The book is open at ${addressOf(url, message.directory)} while the build goes on.`);
    if (message.kind === "finished") console.log(`The book at ${addressOf(url, message.directory)} is complete.`);
  };
  await ensureBuilt({ onLine: print, onStart: (child) => (build = child.on("message", onMessage)) }, readersDirectory);
}

/** The first of the site's languages is at the top, and each other one in a directory of its name. */
function directoryOfUserLanguage(): string {
  const listed: readonly string[] = process.env["SITE_LANGUAGES"]?.match(/[^\s,]+/g) ?? [...LANGUAGES];
  const language = userLanguage([...LANGUAGES], thisHost());
  return listed.indexOf(language) > 0 ? language : "";
}

function addressOf(url: string, directory: string): string {
  return directory === "" ? url : `${url}${directory}/`;
}

function print(line: string): void {
  console.log(line);
  unfinished.onLine(line);
}

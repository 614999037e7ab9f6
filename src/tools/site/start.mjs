// `npm start`: prints the address at once, shows the progress there, and serves the book while its build is still running.
import { join } from "node:path";
import { inspect } from "node:util";
import { ensureNode } from "../install/node.mjs";
import { main, PlainError, root, runWithLines } from "../run.mjs";
import { ensureBuilt } from "./build.mjs";
import { chosenHost, chosenPort, serveSite } from "./serve-site.mjs";
import { unfinishedSite } from "./unfinished-site.mjs";

// The bundler's cache takes 500 MB, and helps only those who build again.
process.env["DOCUSAURUS_NO_PERSISTENT_CACHE"] ??= "true";

/** The process of the build, once it has started. */
let build;
// Sending fails when the build has just ended, and its end answers the request.
const unfinished = unfinishedSite(join(root, "build"), (path) => build?.send(path, () => undefined));

await main(async () => {
  const site = await serveSite(chosenPort(), { host: chosenHost(), intercept: unfinished.intercept });
  console.log(`Open ${site.url} now. It shows the progress, and then the book.`);
  await ensureNode().catch((error) => {
    site.close();
    throw error;
  });
  try {
    await installAndBuild(site.url);
    unfinished.onEnd("finished");
    console.log(`kube-workbook is ready: ${site.url}`);
  } catch (error) {
    print(error instanceof PlainError ? error.message : inspect(error));
    unfinished.onEnd("failed");
    // In CI, no reader would open the page or stop the server.
    if (process.env["CI"] !== undefined) site.close();
    console.error(`${site.url} shows this error too. Press Ctrl+C, correct it, and run npm start again.`);
    process.exitCode = 1;
  }
});

/** @param {string} url */
async function installAndBuild(url) {
  // In a process of its own, so that npm's output reaches the page too.
  const code = await runWithLines(process.execPath, ["src/tools/install/install.mjs", "--reader"], { onLine: print });
  if (code !== 0) throw new PlainError("The installation failed.");
  /** @param {import("./unfinished-site.d.mts").BuildMessage} message */
  const onMessage = (message) => {
    unfinished.onMessage(message);
    if (message.kind !== "bundled") return;
    const address = message.directory === "" ? url : `${url}${message.directory}/`;
    console.log(`The book is open at ${address} while the build goes on.`);
  };
  await ensureBuilt({ onLine: print, onStart: (child) => (build = child.on("message", onMessage)) });
}

/** @param {string} line */
function print(line) {
  console.log(line);
  unfinished.onLine(line);
}

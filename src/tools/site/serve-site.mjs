// Serves build/ for `npm start` and the browser tests.
import { isIP } from "node:net";
import { join } from "node:path";
import { PlainError, root } from "../run.mjs";
import { serveStaticSite } from "../../server/static-site.mjs";

/** @returns {number} PORT, or 3000 */
export function chosenPort() {
  const text = process.env["PORT"] ?? "";
  if (text === "") return 3000;
  const port = Number(text);
  if (Number.isInteger(port) && port >= 1 && port <= 65_535) return port;
  throw new PlainError(`PORT must be a number from 1 to 65535, found "${text}".`);
}

/**
 * Some shells set HOST to the machine's name, which must neither stop the server nor open it to the network.
 * @returns {string | undefined} HOST, if it is an IP address
 */
export function chosenHost() {
  const text = process.env["HOST"] || "localhost";
  if (isIP(text) !== 0) return text;
  if (text !== "localhost") console.error(`HOST is ignored, because "${text}" is not an IP address such as 0.0.0.0.`);
  return undefined;
}

/**
 * Takes the port at once; requests are answered from build/ as soon as it is there.
 * @param {number} port
 * @param {Pick<import("../../server/static-site.d.mts").StaticSiteOptions, "host" | "intercept">} [options]
 */
export async function serveSite(port, { host, intercept } = {}) {
  try {
    return await serveStaticSite({
      directory: join(root, "build"),
      baseUrl: process.env["BASE_URL"] ?? "/",
      port,
      host,
      intercept,
    });
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    const busy = `Port ${port} is in use: stop the other program, or choose a port with PORT=${port + 1} npm start.`;
    if (code === "EADDRINUSE") throw new PlainError(busy);
    if (code === "EACCES") throw new PlainError(`Port ${port} needs root: choose a port above 1023 with PORT.`);
    if (code === "EADDRNOTAVAIL") throw new PlainError(`HOST must be an address of this machine, found "${host}".`);
    throw error;
  }
}

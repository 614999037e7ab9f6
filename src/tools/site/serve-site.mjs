// Serves build/ for `npm start` and the browser tests.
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
 * Takes the port at once; requests are answered from build/ as soon as it is there.
 * @param {number} port
 * @param {import("../../server/static-site.d.mts").Interceptor} [intercept]
 */
export async function serveSite(port, intercept) {
  try {
    return await serveStaticSite({
      directory: join(root, "build"),
      baseUrl: process.env["BASE_URL"] ?? "/",
      port,
      intercept,
    });
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    const busy = `Port ${port} is in use: stop the other program, or choose a port with PORT=${port + 1} npm start.`;
    if (code === "EADDRINUSE") throw new PlainError(busy);
    if (code === "EACCES") throw new PlainError(`Port ${port} needs root: choose a port above 1023 with PORT.`);
    throw error;
  }
}

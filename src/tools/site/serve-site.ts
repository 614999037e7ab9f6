// Serves build/ for `npm start` and the browser tests.
import { isIP } from "node:net";
import { join } from "node:path";
import { thisHost, variableLines } from "../../platform/platform.ts";
import { PlainError, root } from "../run.ts";
import { serveStaticSite, type StaticSite, type StaticSiteOptions } from "../../server/static-site.ts";

/** @returns PORT, or 3000 */
export function chosenPort(): number {
  const text = process.env["PORT"] ?? "";
  if (text === "") return 3000;
  const port = Number(text);
  if (Number.isInteger(port) && port >= 1 && port <= 65_535) return port;
  throw new PlainError(`PORT must be a number from 1 to 65535, found "${text}".`);
}

/**
 * Some shells set HOST to the machine's name, which must neither stop the server nor open it to the network.
 * @returns HOST, if it is an IP address
 */
export function chosenHost(): string | undefined {
  const text = process.env["HOST"] || "localhost";
  if (isIP(text) !== 0) return text;
  if (text !== "localhost") console.error(`HOST is ignored, because "${text}" is not an IP address such as 0.0.0.0.`);
  return undefined;
}

type Options = Pick<StaticSiteOptions, "host" | "intercept">;

/** Takes the port at once; requests are answered from build/ as soon as it is there. */
export function serveSite(port: number, options: Options = {}): Promise<StaticSite> {
  return serveStaticSite({ directory: join(root, "build"), baseUrl: process.env["BASE_URL"] ?? "/", port, ...options });
}

/** Hyper-V and WSL reserve ranges of 100 ports, often several in a row. Source: https://github.com/microsoft/WSL/issues/5514. */
const SPARE_PORTS = [4000, 8000, 8080, 18_000] as const;

/**
 * Serves on the port that PORT names. Without PORT, it takes another port if the system refuses 3000. It does not if 3000
 * is only in use: that is often another `npm start`, and the browser keeps the reader's progress under the port.
 */
export async function serveOnChosenPort(options: Options): Promise<StaticSite> {
  const chosen = chosenPort();
  let refusal: NodeJS.ErrnoException;
  try {
    return await serveSite(chosen, options);
  } catch (error) {
    refusal = error as NodeJS.ErrnoException;
  }
  for (const port of refusal.code === "EACCES" && !process.env["PORT"] ? SPARE_PORTS : []) {
    const site = await serveSite(port, options).catch(() => undefined);
    if (site === undefined) continue;
    console.error(
      `The system reserves port ${chosen}, so the book is on port ${port}. Each port has its own progress.`,
    );
    return site;
  }
  throw explain(refusal, chosen, options);
}

function explain(error: NodeJS.ErrnoException, port: number, { host }: Options): Error {
  const withCommand = (advice: string, other: number): Error => {
    const lines = variableLines({ name: "PORT", value: String(other), command: "npm start" }, thisHost());
    return new PlainError([advice, ...lines].join("\n  "));
  };
  const spare = SPARE_PORTS.find((other) => other > port) ?? SPARE_PORTS[0];
  if (error.code === "EADDRINUSE")
    return withCommand(
      `Port ${port} is in use. Stop the other program, or choose another port:`,
      port < 65_535 ? port + 1 : spare,
    );
  if (error.code === "EACCES") return withCommand(`The system reserves port ${port}. Choose another port:`, spare);
  if (error.code === "EADDRNOTAVAIL")
    return new PlainError(`HOST must be an address of this machine, found "${host}".`);
  return error;
}

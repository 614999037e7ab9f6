import { existsSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { CUSTOM_LABS_FILE } from "../session/custom-labs.ts";
import { serveStaticSite } from "../tools/static-site.mjs";
import { InvalidInput } from "./invalid.ts";
import { ROOT } from "./root.ts";
import { systemWords } from "./system-error.ts";
import { EXIT, type Terminal } from "./terminal.ts";
import { numberOf } from "./whole-number.ts";

/** `workbook read`: serves the built book. The open server keeps the process running until it is interrupted. */
export async function read(args: readonly string[], terminal: Terminal): Promise<number> {
  const { values } = parseArgs({ args: [...args], options: { port: { type: "string" }, labs: { type: "string" } } });
  const port = numberOf("--port", values.port, { from: 0, to: 65_535 }) ?? 3000;
  const directory = join(ROOT, "build");
  if (!existsSync(join(directory, "index.html")))
    throw new InvalidInput(`${ROOT} has no built site; in a clone, "npm run build" makes one`);
  const { labs } = values;
  const files = labs === undefined ? {} : { [CUSTOM_LABS_FILE]: await servedLabs(labs, terminal) };
  const site = await serveStaticSite({ directory, baseUrl: "/", port, files }).catch((error: unknown) => {
    throw new InvalidInput(`cannot listen on port ${port}: ${systemWords(error)}. Choose another port with --port`);
  });
  terminal.out(`The book is at ${site.url} (press Ctrl+C to stop)\n`);
  if (labs !== undefined) terminal.out(`Your labs are at ${site.url}custom-labs/\n`);
  return EXIT.passed;
}

/** The labs' code is imported only here, so that the book alone is served at once. */
async function servedLabs(directory: string, terminal: Terminal): Promise<string> {
  const { servedLabsIn } = await import("./custom-labs/served-labs.ts");
  return JSON.stringify(servedLabsIn(directory, terminal));
}

import { existsSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { CUSTOM_LABS_FILE } from "../../runtime/protocol/custom-labs.ts";
import { type Interceptor, serveStaticSite } from "../../server/static-site.ts";
import { InvalidInput } from "../invalid.ts";
import { translation } from "../language.ts";
import { ROOT } from "../root.ts";
import { systemErrorMessage } from "../output/system-error.ts";
import { isLocalRequest } from "../serve/loopback.ts";
import { EXIT, type Terminal } from "../terminal.ts";
import { cliText } from "../text.ts";
import { integerOption } from "../input/whole-number.ts";

/** `workbook read`: serves the built book. The open server keeps the process running until it is interrupted. */
export async function read(args: readonly string[], terminal: Terminal): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: { port: { type: "string" }, host: { type: "string" }, labs: { type: "string" } },
  });
  const port = integerOption("--port", values.port, { from: 0, to: 65_535 }) ?? 3000;
  const directory = join(ROOT, "build");
  if (!existsSync(join(directory, "index.html"))) throw new InvalidInput(cliText.noBuiltSite({ root: ROOT }));
  const { host, labs } = values;
  if (host !== undefined && isIP(host) === 0) throw new InvalidInput(cliText.notOwnAddress({ host }));
  const files = labs === undefined ? {} : { [CUSTOM_LABS_FILE]: await servedLabs(labs, terminal) };
  // A server that `--host` opens to other machines is reached under names that it cannot know.
  const isPrivate = host === undefined || /^(?:127\.|::1$)/.test(host);
  const guard = isPrivate && { intercept: refuseForeignRequest };
  const site = await serveStaticSite({ directory, baseUrl: "/", port, host, files, ...guard }).catch(
    (error: unknown) => {
      if (host !== undefined && (error as NodeJS.ErrnoException).code === "EADDRNOTAVAIL")
        throw new InvalidInput(cliText.notOwnAddress({ host }));
      throw new InvalidInput(cliText.cannotListen({ port, cause: systemErrorMessage(error) }));
    },
  );
  const language = translation()?.language;
  const isBuilt = language !== undefined && existsSync(join(directory, language, "index.html"));
  const url = isBuilt ? `${site.url}${language}/` : site.url;
  terminal.out(`${cliText.bookAddress({ url })}\n`);
  if (labs !== undefined) terminal.out(`${cliText.labsAddress({ url })}\n`);
  return EXIT.passed;
}

const refuseForeignRequest: Interceptor = (_, request, response) => {
  const isForeign = !isLocalRequest(request);
  if (isForeign) response.writeHead(403, { "content-type": "text/plain" }).end("forbidden\n");
  return Promise.resolve(isForeign);
};

/** The labs' code is imported only here, so that the book alone is served at once. */
async function servedLabs(directory: string, terminal: Terminal): Promise<string> {
  const { servedLabsIn } = await import("../custom-labs/served-labs.ts");
  return JSON.stringify(servedLabsIn(directory, terminal));
}

import { join } from "node:path";
import { PlainError, runWithLines } from "../run.ts";
import { siteProcess } from "../site/build.ts";

export interface TestSite extends Disposable {
  readonly url: string;
}

/** Starts site-on-demand.ts, which writes below `directory`. Resolves when the site answers. */
export function serveOnDemand(directory: string): Promise<TestSite> {
  const { args, env } = siteProcess("src/tools/site/site-on-demand.ts");
  const settings = {
    SITE_OUTPUT: join(directory, "site"),
    SITE_LANGUAGES: "en",
    BASE_URL: "/",
    DOCUSAURUS_NO_PERSISTENT_CACHE: "true",
  };
  return new Promise((resolve, reject) => {
    const lines: string[] = [];
    runWithLines(
      process.execPath,
      args,
      {
        onLine: (line) => lines.push(line),
        onStart: (child) =>
          child.once("message", (url: string) => resolve({ url, [Symbol.dispose]: () => child.kill() })),
      },
      { ...env, ...settings },
    ).then(() => reject(new PlainError(`The pages could not be bundled:\n${lines.join("\n")}`)), reject);
  });
}

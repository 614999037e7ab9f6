// Files of the internet. The learner supplies them below ~/downloads, and the page offers to do so (src/runtime/simulation/missing-download.ts).
import { reportGap } from "../library/not-simulated.ts";
import type { WebRequestOptions, FetchOutcome, WebTarget } from "../../foundations/posix/web/request.ts";
import type { Steps } from "./io.ts";

export const DOWNLOADS = "/home/learner/downloads/";

/** A public top-level domain, and a path. Any other name that does not resolve is a mistake, or an exercise's own. */
const PUBLIC_FILE =
  /^(?!(?:[\w.-]+\.)?example\.(?:com|org|net)\/)[\w.-]+\.(?:com|org|net|io|dev|sh|app|co|me|cn)\/.*[^/]$/;

/** Undefined unless the request is for a file of the internet. */
export function* readSuppliedDownload(
  { host, path, isTls }: WebTarget,
  { method = "GET" }: WebRequestOptions,
): Steps<FetchOutcome | undefined> {
  const name = (host + path.replace(/[?#].*/, "")).replaceAll(/[^\w./-]|\.\.|\/\//g, "_");
  if (method !== "GET" || !PUBLIC_FILE.test(name)) return undefined;
  const file = yield { kind: "read", path: DOWNLOADS + name };
  if (file.kind === "file" && file.entries === undefined)
    return { kind: "got", ip: "192.0.2.1", answer: { kind: "http", status: 200, latencyMillis: 0, body: file.text } };
  const what = `downloading ${isTls ? "https" : "http"}://${host}${path}`;
  const instead = `save the file as ~/downloads/${name} and run the command again`;
  yield* reportGap({ command: "", what, instead });
  return { kind: "not-simulated", what: `${what}; ${instead}` };
}

// The timeout of discovery requests, and the errors that kubectl logs when they fail. Source: kubectl 1.36.4 against a
// closed port, command by command (test/parity/no-server.test.ts).
import { goQuote } from "../../../api/go/quote.ts";
import { listFlag, textFlag } from "../flags/flag-set.ts";
import { logLine } from "../log-line.ts";
import { printStderr, now, type Session, type CommandSteps } from "../session.ts";
import type { Unreachable } from "../unreachable.ts";

/** Source: client-go discovery_client.go defaultTimeout. */
const DISCOVERY_TIMEOUT = "32s";

/** Returns the query parameters of a discovery request. */
export function discoveryQuery(session: Session): { readonly timeout: string } {
  const timeout = textFlag(session.flags, "request-timeout");
  return { timeout: timeout === "" || timeout === "0" ? DISCOVERY_TIMEOUT : timeout };
}

/** The number of discovery attempts per command, if it is not the default. */
const ATTEMPTS: Readonly<Record<string, number>> = {
  top: 0,
  events: 0,
  cp: 0,
  run: 1,
  "api-resources": 1,
  "api-versions": 1,
  explain: 2,
  taint: 2,
  "auth can-i": 2,
  "create role": 2,
  "create clusterrole": 2,
};
const DEFAULT_ATTEMPTS = 4;

/** These commands make one more attempt per resource type, to expand short names. */
const EXPANDING_COMMANDS = ["get", "delete", "describe", "label", "annotate", "expose", "edit", "patch", "autoscale"];

function attemptsOf({ path, args, flags }: Session): number {
  const isFromFile = ["filename", "kustomize"].some(
    (flag) => flags.defined.has(flag) && listFlag(flags, flag).length > 0,
  );
  if (isFromFile) return 1;
  const [verb] = path.split(" ");
  if (path === "cluster-info") return DEFAULT_ATTEMPTS + 1;
  if (EXPANDING_COMMANDS.includes(path)) return DEFAULT_ATTEMPTS + (args[0] ?? "").split(",").length;
  return ATTEMPTS[path] ?? ATTEMPTS[verb] ?? DEFAULT_ATTEMPTS;
}

/** Logs one error line per failed discovery attempt, as client-go does. */
export function* logDiscoveryErrors(session: Session, { message }: Pick<Unreachable, "message">): CommandSteps<void> {
  const error = goQuote(`couldn't get current server API group list: ${message}`);
  const line = logLine("E", yield* now(), `memcache.go:265] "Unhandled Error" err=${error}`);
  for (let attempt = 0; attempt < attemptsOf(session); attempt++) {
    yield* printStderr(line);
  }
}

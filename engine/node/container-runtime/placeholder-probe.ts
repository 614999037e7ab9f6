// The exec probes of a placeholder, whose programs and files are not those of the real image.
import type { Millis } from "../../foundations/kernel/process.ts";
import { PLACEHOLDER } from "../applications/images/placeholder.ts";
import { serversIn } from "../os/connections/servers-in.ts";
import { conditionAt } from "../os/processes/server.ts";
import type { TaskContext } from "../os/processes/task.ts";
import type { Container } from "../state.ts";
import type { ProbeActionResult } from "./cri.ts";

/** A command whose result is the same in every image, such as `false` or `sh -c "sleep 5; exit 1"`. */
const SAME_EVERYWHERE = /^(?:\S*sh -\w*c )?(?:(?:\/usr)?(?:\/bin\/)?(?:true|false|(?:exit|sleep) \d+)[\s;&|]*)+$/;

/**
 * While the placeholder runs, it passes once it has started, and the command is not run. Returns undefined if the
 * command decides.
 */
export function assumedProbeResult(
  { main, config }: Container,
  command: readonly string[],
  now: Millis,
): ProbeActionResult | undefined {
  if (config.placeholder === undefined) return undefined;
  const { profile } = config.placeholder;
  const server = serversIn(main).find(({ program }) => program.name === PLACEHOLDER);
  if (server === undefined || SAME_EVERYWHERE.test(command.join(" "))) return undefined;
  const isUp = now >= server.readyAt && conditionAt(server, now) === "well" && profile?.listens !== false;
  return isUp ? PASSED : { ...PASSED, exitCode: 1, output: "workbook: the placeholder is not serving" };
}

/** In a placeholder image that runs only a script, a probe passes if it needed a program that did not run. */
export function withoutUnknownFailure(
  { config }: Container,
  result: ProbeActionResult,
  { gaps }: TaskContext,
): ProbeActionResult {
  return config.placeholder !== undefined && gaps.length > 0 ? { ...PASSED, isMomentary: true } : result;
}

const PASSED = { kind: "executed", exitCode: 0, output: "", durationMillis: 0, isMomentary: false } as const;

// The journal of a unit: what systemd 252 writes about it, and what the daemon itself has logged.
import { goQuote } from "../../api/go/quote.ts";
import { readStaticPod } from "../../api/static-pod.ts";
import { dateText } from "../../formats/date-text.ts";
import type { Millis, Neighbour } from "../../kernel/process.ts";
import { MANIFESTS, manifestsOn } from "../files/manifest-folder.ts";
import { kubeletLog } from "./daemon-logs.ts";
import { failureReader, RESTART_MILLIS } from "./kubelet-service.ts";
import { daemonPid, pidAt, startOf } from "./processes.ts";
import type { Machine, Unit } from "./units.ts";

export interface JournalLine {
  readonly at: Millis;
  /** The program and its PID: `systemd[1]`. */
  readonly source: string;
  readonly text: string;
  /** Set if it does not follow from the source and the text. */
  readonly priority?: number;
}

export function shortLine({ at, source, text }: JournalLine, { epochMillis, hostname }: Machine): string {
  return `${dateText("%b %d %H:%M:%S", epochMillis + at)} ${hostname} ${source}: ${text}`;
}

export function journalOf(unit: Unit, neighbour: Neighbour, machine: Machine): readonly JournalLine[] {
  const events = [{ at: 0, reason: "ProcessStarted" }, ...neighbour.history];
  const full = `${unit.name}.service`;
  const texts: Readonly<Record<string, readonly string[]>> = {
    ProcessStarted: [`Started ${full} - ${unit.description}.`],
    ProcessStopped: [
      `Stopping ${full} - ${unit.description}...`,
      `${full}: Deactivated successfully.`,
      `Stopped ${full} - ${unit.description}.`,
    ],
    ProcessKilled: [
      `${full}: Main process exited, code=killed, status=9/KILL`,
      `${full}: Failed with result 'signal'.`,
    ],
  };
  const lines = events.flatMap(({ at, reason }, index) => {
    if (reason === "ProcessFailed") return attempts(unit, { at, until: events[index + 1]?.at ?? machine.now }, machine);
    return (texts[reason] ?? []).map((text) => bySystemd(at, text));
  });
  if (unit.name !== "kubelet") return lines;
  const own = [...kubeletLog(neighbour, machine), ...(neighbour.isRunning ? manifestErrors(neighbour, machine) : [])];
  const pidThen = (at: Millis): number =>
    daemonPid({ ...neighbour, history: neighbour.history.filter((one) => one.at <= at) });
  const logged = own.map(([at, text]) => byKubelet(at, pidThen(at), text, machine));
  return [...lines, ...logged].toSorted((one, other) => one.at - other.at);
}

/** One line for each file of the static Pod directory that holds no valid Pod now. */
function manifestErrors(kubelet: Neighbour, machine: Machine): readonly (readonly [Millis, string])[] {
  return [...manifestsOn(machine.state)].flatMap(([name, { text, modifiedAt }]) => {
    const path = `${machine.state.kubelet?.staticPodPath ?? MANIFESTS}/${name}`;
    const read = readStaticPod(path, text);
    if ("pod" in read) return [];
    const at = Math.max(modifiedAt, startOf(kubelet));
    const error = `E file.go:187] "Could not process manifest file" err=${goQuote(read.problem)} path=${goQuote(path)}`;
    return [[at, error] as const];
  });
}

/** A message of klog, which starts with the letter of its severity. */
function byKubelet(at: Millis, pid: number, message: string, { epochMillis }: Machine): JournalLine {
  const time = dateText("%m%d %H:%M:%S.%N", epochMillis + at).slice(0, -3);
  return {
    at,
    source: `kubelet[${pid}]`,
    text: `${message.charAt(0)}${time} ${String(pid).padStart(7)}${message.slice(1)}`,
  };
}

function bySystemd(at: Millis, text: string): JournalLine {
  return { at, source: "systemd[1]", text };
}

/** How many of its attempts the journal shows: a bound of this model. */
const ATTEMPTS_MAX = 100;

/** A unit that ends as soon as it is started, again and again. Source of the forms: the journal of a kubelet 1.36 on a machine with the first version of cgroups. */
function attempts(
  { name, description }: Unit,
  { at, until }: { readonly at: Millis; readonly until: Millis },
  machine: Machine,
): readonly JournalLine[] {
  const failureAt = failureReader(machine.state, machine.now);
  const last = Math.floor((until - at) / RESTART_MILLIS);
  const first = Math.max(0, last - ATTEMPTS_MAX);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index).flatMap((count) => {
    const then = at + count * RESTART_MILLIS;
    const pid = pidAt(then, new Set());
    const { lines, isExec } = failureAt(then);
    const said = lines.map((text) =>
      isExec
        ? { at: then, source: `(${name})[${pid}]`, text: `${name}.service: ${text}` }
        : byKubelet(then, pid, `E ${text}`, machine),
    );
    return [
      ...(count > 0 ? [`${name}.service: Scheduled restart job, restart counter is at ${count}.`] : []),
      `Started ${name}.service - ${description}.`,
      ...said,
      `${name}.service: Main process exited, code=exited, status=${isExec ? "203/EXEC" : "1/FAILURE"}`,
      `${name}.service: Failed with result 'exit-code'.`,
    ].map((one) => (typeof one === "string" ? bySystemd(then, one) : one));
  });
}

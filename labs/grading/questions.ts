// A learner who troubleshoots asks many questions that are not simulated. A question changes nothing, so its refusal
// cannot be why a repair fails, and the verdict must not suggest that it is.
import type { NotSimulated } from "@workbook/engine";

/** By client, for what was refused. A function that PostgreSQL's `SELECT` calls may have an effect, so only some are listed. */
const QUESTIONS: Readonly<Record<string, RegExp>> = {
  psql: /^(?:show |\\[dl]|the other columns|select (?!.*\binto\b)(?!.*\b(?!(?:count|sum|min|max|now|version)\()\w+\())/is,
  pg_dump: /^/,
  "redis-cli": /^(?:info|role|monitor|scan|ttl|client list|slowlog get|memory usage|config get|--scan|--stat)\b/i,
};

/** Commands that only read, whatever their options. */
const READERS = new RegExp(
  `^(?:${[
    "kubectl (?:-\\S+(?: [^-\\s]\\S*)? )*(?:get|describe|logs|top|events|explain|diff|api-resources|cluster-info|version|auth can-i|rollout (?:history|status))",
    "promtool (?:query|check)",
    "flux (?:get|logs|events|tree|trace|diff|stats|check|version)",
    "git (?:log|show|diff|blame|status|shortlog|grep)",
    "crictl (?:ps|pods|logs|images|info|inspect\\w*|stats\\w*)",
    "systemctl (?:status|show|cat|is-\\w+|list-[\\w-]+)",
    "journalctl(?!.* --(?:vacuum|rotate|flush))",
    "nginx -[VvTt]",
    "ss|netstat|lsof|ps|top|htop|free|vmstat|iostat|df|du|uptime",
  ].join("|")})(?: |$)`,
);

/** These send or capture packets, which a lab about the network may ask for. */
const NETWORK_TOOLS = /^(?:dig|nslookup|host|ping|traceroute|tracepath|mtr|tcpdump)(?: |$)/;

/** Output that is kept or passed to a command that may write, and an exit code that decides what runs next, can be part of a repair. */
const USES_OUTPUT =
  /&&|\|\||\b(?:if|while|until) |--output-directory|\$\(|`|(?<!2)>(?! ?\/dev\/null|&)|\|\s*(?:sudo )?(?:k|kubectl|xargs|tee|while|\w*sh)\b/;
/** Such a line may put the command into a probe or a container. */
const IN_SPECIFICATION = /\b(?:patch|apply|create|replace|edit|run(?!.* --rm))\b/;

/** For incidents, whose checks depend on no query. `ran` has the learner's command lines. */
export function isQuestion({ command, what }: NotSimulated, ran: readonly string[]): boolean {
  const [client] = command.split(" ");
  if (Object.hasOwn(QUESTIONS, client)) return QUESTIONS[client]?.test(what) === true;
  return [READERS, NETWORK_TOOLS].some((readers) => isUnusedRead({ command, what }, ran, readers));
}

/** A container reports a gap under its Pod's name, and the command as `what`. */
export function isUnusedRead(
  { command, what }: NotSimulated,
  ran: readonly string[],
  readers: RegExp = READERS,
): boolean {
  const reader = [command, what].find((text) => readers.test(text));
  if (reader === undefined) return false;
  const words = reader.split(" ").filter((word) => /^[\w-]+$/.test(word));
  const lines = ran.filter((line) => words.every((word) => word === "kubectl" || line.includes(word)));
  // If no line has it, it is in a script or a Pod's specification, which may depend on it.
  return lines.length > 0 && !lines.some((line) => USES_OUTPUT.test(line) || IN_SPECIFICATION.test(line));
}

type Printed = Readonly<Record<"line" | "stderr", string>>;

/**
 * A command such as `lsmod` works, and says what its output leaves out. That is not in the trace, because it matters
 * only to an answer that fails for want of this output.
 */
export function omissionsOf({ line, stderr }: Printed): readonly NotSimulated[] {
  if (line.includes("not simulated")) return [];
  const notices = stderr.matchAll(/^[\w-]+: not simulated(?:, and missing from this list)?: ([^;\n]+)/gm);
  return [...notices].map(([, what = ""]) => ({ command: line, what }));
}

export function usesOutput({ line }: Printed): boolean {
  return USES_OUTPUT.test(line);
}

// A learner who troubleshoots asks many questions that are not simulated. A question changes nothing, so its refusal
// cannot be why a repair fails, and the verdict must not suggest that it is.
import type { NotSimulated, Omission } from "@workbook/engine";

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
    "redis-cli (?:-\\w \\S+ )*(?:info|INFO)",
    "nginx -[VvTt]",
    "ss|netstat|lsof|ps|top|htop|free|vmstat|iostat|df|du|uptime",
  ].join("|")})(?: |$)`,
);

/** Output that is kept or passed to a command that may write, and an exit code that decides what runs next, can be part of a repair. */
const USES_OUTPUT =
  /&&|\|\||\b(?:if|while|until) |--output-directory|\$\(|`|(?<!2)>(?! ?\/dev\/null|&)|\|\s*(?:sudo )?(?:k|kubectl|xargs|tee|while|\w*sh)\b/;
/** Such a line may put the command into a probe or a container. */
const IN_SPECIFICATION = /\b(?:patch|apply|create|replace|edit|run(?!.* --rm))\b/;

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

/** The notice in a dump cannot be why an answer fails, because the dump restores all that is simulated. */
const IN_DUMP = /of a dump|format of an archive/;

const RUNS_SCRIPT = /(?:^|[\s;&|('"])(?:(?:ba)?sh (?!-\w*c\b)|source )|(?:^|[;&|('"]|--|sudo) *\.[ /]/m;

/** The omissions on which the result of the learner's command lines may depend. */
export function usedOmissions(omissions: readonly Omission[]): readonly NotSimulated[] {
  return omissionsWhere(omissions, (line) => USES_OUTPUT.test(line) || RUNS_SCRIPT.test(line));
}

/** The author vouches for the lines of a schedule or a check, but not for the learner's scripts and Pods that they start. */
export function indirectOmissions(omissions: readonly Omission[]): readonly NotSimulated[] {
  return omissionsWhere(omissions, (line) => RUNS_SCRIPT.test(line));
}

function omissionsWhere(omissions: readonly Omission[], counts: (line: string) => boolean): readonly NotSimulated[] {
  return omissions
    .filter(({ gap, line }) => !IN_DUMP.test(gap.what) && (line === undefined || counts(line)))
    .map(({ gap }) => gap);
}

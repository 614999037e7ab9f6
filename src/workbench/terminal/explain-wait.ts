// A chunk of its own, because most commands end before it is needed.
import type { Wait } from "../../runtime/protocol/wait.ts";
import { gap } from "../../text/join.ts";
import { waitingText } from "../text/waiting.ts";

/** The first that fits the waiting program. A program that runs until it is interrupted fits `follows`. */
const REASONS = [
  ["rollout", /^kubectl\b.* rollout .*\bstatus\b/],
  ["drain", /^kubectl\b.* drain /],
  ["deletion", /^kubectl\b.* (?:delete|replace) /],
  ["serves", /^(?:kubectl\b.* (?:port-forward|proxy)\b|nc .*-\w*l)/],
  ["follows", /^etcdctl\b.* (?:elect|lock|keep-alive) /],
  ["sleep", /^sleep /],
  ["helm", /^helm /],
  ["flux", /^flux /],
  ["container", /^kubectl\b.* (?:exec|run|debug|cp|logs) /],
  ["node", /^(?:ssh|scp) /],
  ["response", /^(?:kubectl|curl|wget|nc|etcdctl|git|docker|podman) /],
] as const;

/** The sentences for the terminal, and for a place that suggests other commands. */
export function explainWait(wait: Wait): Readonly<Record<"reason" | "busy", string>> {
  return { reason: reasonOf(wait) + gap() + waitingText.stop(), busy: waitingText.busy() };
}

function reasonOf({ line, program, isOpenEnded, obstacle }: Wait): string {
  if (obstacle !== undefined) return waitingText[obstacle.kind]({ name: obstacle.name, holder: obstacle.holder });
  // The programs of a loop take turns, so naming one would make the sentence flicker.
  if (/(?:^|[;&|(\n])\s*(?:watch|while|until|for) /.test(line)) return waitingText.repeats();
  const own = `${program.replace(/ -- .*/s, "").replace(/^timeout .*?\d\w? (?=\D)/, "")} `;
  const [, condition] = /^kubectl\b.* --for[ =](\S+)/.exec(own) ?? [];
  if (condition !== undefined) return waitingText.condition({ condition });
  const [reason = "other"] =
    REASONS.find(([id, pattern]) => pattern.test(own) || (id === "follows" && isOpenEnded)) ?? [];
  return waitingText[reason]();
}

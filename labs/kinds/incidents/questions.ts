// No check of an incident depends on a query, so no query that is not simulated can be why a repair fails.
import type { NotSimulated } from "@workbook/engine";
import { isUnusedRead } from "../../grading/questions.ts";

/** By client, for what was refused. A function that PostgreSQL's `SELECT` calls may have an effect, so only some are listed. */
const QUESTIONS: Readonly<Record<string, RegExp>> = {
  psql: /^(?:show |\\[dl]|the other columns|select (?!.*\binto\b)(?!.*\b(?!(?:count|sum|min|max|now|version)\()\w+\())/is,
  pg_dump: /^/,
  "redis-cli": /^(?:info|role|monitor|scan|ttl|client list|slowlog get|memory usage|config get|--scan|--stat)\b/i,
};

/** These send or capture packets, which a lab about the network may ask for. */
const NETWORK_TOOLS = /^(?:dig|nslookup|host|ping|traceroute|tracepath|mtr|tcpdump)(?: |$)/;

/** `ran` has the learner's command lines. */
export function isQuestion(gap: NotSimulated, ran: readonly string[]): boolean {
  const [client] = gap.command.split(" ");
  if (Object.hasOwn(QUESTIONS, client)) return QUESTIONS[client]?.test(gap.what) === true;
  return isUnusedRead(gap, ran) || isUnusedRead(gap, ran, NETWORK_TOOLS);
}

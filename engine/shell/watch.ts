// After procps-ng 4.0 watch; not modelled: --differences and what needs a screen of its own.
import { DATE_FORMAT, dateText } from "../formats/date-text.ts";
import { optionsOf } from "../posix/options.ts";
import { parseBashScript } from "../posix/shell/parser.ts";
import { complain, now, print, type Steps } from "./say.ts";
import type { Session } from "./session.ts";

const LONG = { interval: "n", "no-title": "t" } as const;

/** Takes the cursor home and clears what stands below. */
const CLEAR = "\u001B[H\u001B[J";

/** `watch [-n SECONDS] [-t] COMMAND…`: runs a command again and again until Ctrl-C. */
export function* watch(session: Session, words: readonly string[]): Steps<number> {
  const own = words.findIndex(
    (word, at) => at > 0 && !word.startsWith("-") && !/^(-n|--interval)$/.test(words[at - 1] ?? ""),
  );
  const options = optionsOf(words.slice(0, own < 0 ? undefined : own), { letters: "n:t", long: LONG });
  const line = own < 0 ? "" : words.slice(own).join(" ");
  if (options.unknown !== undefined) return yield* complain(`watch: not modelled: ${options.unknown}`);
  const seconds = Math.max(0.1, Number(options.value("n") ?? 2));
  if (line === "" || Number.isNaN(seconds)) return yield* complain("Usage:\n watch [options] command");
  const body = parseBashScript(line);
  if ("problem" in body) return yield* complain(`sh: ${body.problem}`, 2);
  while (session.leaving === undefined) {
    const at = dateText(DATE_FORMAT, yield* now());
    yield* print(CLEAR);
    if (!options.has("t")) yield* print(`Every ${seconds.toFixed(1)}s: ${line}    ${at}\n\n`);
    yield* session.run(session, body);
    yield { kind: "sleep", millis: Math.floor(seconds * 1000) };
  }
  return session.status;
}

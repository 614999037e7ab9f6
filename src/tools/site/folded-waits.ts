// Commands that only wait make a block work when it is pasted, but most of them teach nothing, so the page folds them.
export interface Code {
  /** The words after the language, such as `fails`. */
  readonly meta: string;
  readonly text: string;
}

const WAIT = /^(?:sleep [\d.]+(?: #.*)?|kubectl (?:-n \S+ )?(?:wait|rollout status) [^|&;]*)$/;
/** What a wait prints when it has more to say than that its condition is met. */
const WAIT_OUTPUT = /rolled out|roll ?out|rolling update|^Waiting for|timed out waiting|progress deadline/m;
/** A pause of this length is a step of the experiment, without which the output would mislead. */
const LONG_PAUSE_SECONDS = 20;

/** The indexes of the lines to fold. `output` is the block that shows what these commands printed. */
export function foldedWaits(commands: Code, output?: Code): readonly number[] {
  const lines = commands.text.trimEnd().split("\n");
  if (/\b(?:waits|folded)\b/.test(commands.meta) || lines.every((line) => WAIT.test(line))) return [];
  const teaches = (line: string, index: number): boolean => {
    if (line.startsWith("sleep ")) return Number(line.split(" ")[1]) >= LONG_PAUSE_SECONDS;
    const mayTimeOut = /\bfails\b/.test(commands.meta) && line.includes("--timeout");
    if (mayTimeOut || output === undefined) return mayTimeOut;
    return /\ball\b/.test(output.meta) ? WAIT_OUTPUT.test(output.text) : index === lines.length - 1;
  };
  return lines.flatMap((line, index) => (WAIT.test(line) && !teaches(line, index) ? [index] : []));
}

/** The lines of output that are folded together with their commands. */
export function foldedOutput({ meta, text }: Code): readonly number[] {
  if (!/\ball\b/.test(meta) || WAIT_OUTPUT.test(text)) return [];
  return text.split("\n").flatMap((line, index) => (line.endsWith(" condition met") ? [index] : []));
}

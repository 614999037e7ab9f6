// Describes a failed condition where there is no message for each mistake, as in an exam task or a quiz. The result says
// what was checked and what was found.
import { truncateMiddle } from "../checks/truncate.ts";
import { isMissingObject } from "../checks/goals.ts";
import type { ConditionSpec } from "./spec.ts";
import { type Fact, phrase } from "../model/phrase.ts";

const COMMAND_LENGTH_MAX = 160;

export function explain(condition: ConditionSpec, found: Fact): Fact {
  if (isMissingObject(found)) return found;
  const { after = [], command } = condition;
  const isDescribed = condition.phrase !== undefined && phraseIdOf(found) === condition.phrase;
  const description =
    command === undefined || isDescribed
      ? describeObject(condition, found)
      : describeCommand(command, condition, found);
  return after.length === 0
    ? description
    : phrase("after-commands", { commands: formatCommand(after.join("; ")), found: description });
}

function describeObject({ object = "", field, equals, image }: ConditionSpec, found: Fact): Fact {
  if (field === undefined || typeof found !== "string")
    return object !== "" && phraseIdOf(found) === "field-missing" ? phrase("in-object", { found, object }) : found;
  const facts = { object, field, found: asCode(found) };
  const expected = equals ?? image;
  return expected === undefined
    ? phrase("field-is", facts)
    : phrase("field-instead", { ...facts, wanted: `${expected}` });
}

function describeCommand(line: string, { fails, contains, cel }: ConditionSpec, found: Fact): Fact {
  const output = typeof found === "string" ? asCode(found) : "";
  const [, file] = /^cat (\S+)$/.exec(line) ?? [];
  if (file !== undefined) {
    if (output.endsWith("No such file or directory")) return phrase("file-absent", { file });
    return output === "" ? phrase("file-empty", { file }) : phrase("file-contains", { file, output });
  }
  const command = formatCommand(line);
  if (fails === true && (output === "" || (contains ?? cel) === undefined))
    return phrase("command-succeeded", { command });
  return output === "" ? phrase("command-silent", { command }) : phrase("command-printed", { command, output });
}

function phraseIdOf(fact: Fact): string | undefined {
  return typeof fact === "object" && "phrase" in fact ? fact.phrase : undefined;
}

function formatCommand(command: string): string {
  return truncateMiddle(asCode(command), COMMAND_LENGTH_MAX);
}

/** A backtick or a line break would end the code span around the text. */
function asCode(text: string): string {
  return text.replaceAll("`", "'").replace(/\s+/g, " ").trim();
}

// Reads the files of a stage, together with those of the stages before it.
import { isBelow, SAVED } from "../../model/project.ts";
import { inherit, type Inherited, inheritText } from "./inherit.ts";
import { TEXT_SCHEMA } from "../schema/schema.ts";
import { type LabFieldError, type LabProblem, type LabSource, TEXT_FILE } from "../source.ts";
import type { LabSpec } from "../spec.ts";
import { daysToPlay } from "./stage-definition.ts";
import { type LabText, messageIdsOf, validateLabText } from "../text.ts";
import { labFormatText } from "../text/catalog.ts";
import { type Definition, readDefinition } from "../upgrade/upgrade.ts";
import { validateStage } from "../validation/validate-stage.ts";
import { errorIf, type Parsed, parseFile } from "../yaml-file.ts";

export interface ParsedStage extends Inherited {
  readonly own: LabSpec;
  readonly text: LabText;
  /** The same with the authors' own spellings, which are what a lock file hashes. */
  readonly written: Inherited;
}

/** Each earlier stage is validated when it is parsed itself, and so not again here. */
export function parseStage(source: LabSource, definition: Definition, hasCode: boolean): Parsed<ParsedStage> {
  const { spec: own, locate } = definition;
  const previous = source.previous && readStage(source.previous);
  if (previous !== undefined && "problem" in previous) return previous;
  if (previous === undefined && own.continues !== undefined)
    return { problem: locate({ path: ["continues"], message: labFormatText.needsPrevious() }) };
  const inherited = inheritDefinition(source, definition, previous);
  const [error] = validateStage({ ...inherited, source, own, previous, hasCode });
  if (error !== undefined) return { problem: locate(error) };
  const problem = problemInStart(source, inherited, previous);
  if (problem !== undefined) return { problem };
  const text = readText(source, (value) => validateText({ ...inherited, own, text: value }, previous));
  if ("problem" in text) return text;
  return { ...inherited, own, text: inheritText(text.value, previous?.text, inherited.spec) };
}

function readStage(source: LabSource): Parsed<ParsedStage> {
  const previous = source.previous && readStage(source.previous);
  if (previous !== undefined && "problem" in previous) return previous;
  const own = readDefinition(source);
  if ("problem" in own) return own;
  const text = readText(source, () => []);
  if ("problem" in text) return text;
  const inherited = inheritDefinition(source, own, previous);
  return { ...inherited, own: own.spec, text: inheritText(text.value, previous?.text, inherited.spec) };
}

function inheritDefinition(
  source: LabSource,
  { spec, written }: Definition,
  previous?: ParsedStage,
): Omit<ParsedStage, "own" | "text"> {
  return { ...inherit(source, spec, previous), written: inherit(source, written, previous?.written) };
}

function readText(
  { text }: LabSource,
  validate: (value: LabText) => readonly LabFieldError[],
): Parsed<{ readonly value: LabText }> {
  if (text === undefined)
    return { problem: { file: TEXT_FILE, line: 1, column: 1, message: labFormatText.fileMissing() } };
  return parseFile({ file: TEXT_FILE, text }, TEXT_SCHEMA, validate);
}

/** All stages share one set of messages, so a reused id would silently change what an earlier check says. */
function validateText({ spec, stage, own, text }: ParsedStage, previous?: ParsedStage): readonly LabFieldError[] {
  const faults = daysToPlay(spec, stage).flatMap((day) => day.faults ?? []);
  const taken = spec.checks.filter((check) => !own.checks.some(({ id }) => id === check.id)).flatMap(messageIdsOf);
  return [
    ...errorIf(text.steps !== undefined, ["steps"], labFormatText.notInStage()),
    ...validateLabText({ ...spec, faults }, inheritText(text, previous?.text, spec)),
    ...Object.keys(text.messages ?? {})
      .filter((id) => taken.includes(id))
      .map((id) => ({ path: ["messages", id], message: labFormatText.messageTaken() })),
  ];
}

/** The names that `workbook start` gives to its own files in a learner's repository. */
const RESERVED = /^(?:workbook\.yaml|workbook\.lock\.json|task\.md|hints\.md|readme\.md|grade\.sh)$/i;

function problemInStart({ start }: LabSource, { stage }: Inherited, previous?: Inherited): LabProblem | undefined {
  const problems = Object.keys(start).flatMap((path) => {
    const isRepeated = isBelow(stage.directories, path) && Object.hasOwn(previous?.stage.fileSince ?? {}, path);
    const messages = [
      ...(RESERVED.test(path) || path.startsWith(SAVED) ? [labFormatText.reservedInProject()] : []),
      ...(isRepeated ? [labFormatText.starterRepeated()] : []),
    ];
    return messages.map((message) => ({ file: `start/${path}`, line: 1, column: 1, message }));
  });
  return problems[0];
}

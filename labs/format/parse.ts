// Reads the files of a lab, built-in or custom, and checks them.
import type { Lab } from "../model/lab.ts";
import type { LabWords } from "../text/words.ts";
import { checkSourceLimits } from "./limits.ts";
import { TEXT_SCHEMA } from "./schema/schema.ts";
import { parseStage } from "./stages/parse-stage.ts";
import { type LabFieldError, type LabSource, TEXT_FILE } from "./source.ts";
import type { LabSpec } from "./spec.ts";
import type { StageDefinition } from "./stages/stage-definition.ts";
import { orderSteps } from "./steps.ts";
import { validateLabText, type LabText, messagesOf } from "./text.ts";
import { validateLabSpec } from "./validation/validate.ts";
import { validateLevelPlaces } from "./validation/validate-level-places.ts";
import { refuseStageFields } from "./validation/validate-stage.ts";
import { withFactsOfOlderOptions } from "./upgrade/picture-options.ts";
import { readDefinition } from "./upgrade/upgrade.ts";
import { type Parsed, parseFile } from "./yaml-file.ts";
import { labFormatText } from "./text/catalog.ts";

export interface ParsedLab {
  readonly spec: LabSpec;
  readonly messages: LabWords;
  /** The additional fields that a lock file hashes for a custom lab. */
  readonly pinned: Partial<Lab>;
  /** The files in `start/`, with those that a stage inherits. */
  readonly start: LabSource["start"];
  readonly stage?: StageDefinition;
  /** What the stage's own `lab.yaml` says about its checkpoint. */
  readonly checkpoint?: LabSpec["checkpoint"];
}

/** Returns the first mistake, if there is one. `hasCode` says whether the lab has a `checks.ts`. */
export function parseLab(source: LabSource, hasCode: boolean = false): Parsed<ParsedLab> {
  const limitError = checkSourceLimits(source);
  if (limitError !== undefined) return { problem: limitError };
  const definition = readDefinition(source);
  if ("problem" in definition) return definition;
  const { spec, written, version1 } = definition;
  const [error] = isStageSpec(spec) ? [] : validateLab(spec, source, hasCode);
  if (error !== undefined) return { problem: definition.locate(error) };
  const [, title, task] = /^# +(\S.*)\n+(\S[^]*)$/.exec(source.task.trim()) ?? [];
  if (title === undefined || task === undefined) {
    const message = labFormatText.taskHeading();
    return { problem: { file: "task.md", line: 1, column: 1, message } };
  }
  const heading = { title: title.trim(), task };
  if (isStageSpec(spec)) {
    const parsed = parseStage(source, definition, hasCode);
    if ("problem" in parsed) return parsed;
    const { stage, start, written: inherited } = parsed;
    const pictures = stage.pictures.map((one, index) =>
      withFactsOfOlderOptions(one, inherited.stage.pictures[index], start),
    );
    return {
      spec: withPictureFacts(parsed.spec, inherited.spec, start),
      pinned: { rules: { ...rulesIn(inherited.spec), stage: inherited.stage } },
      messages: messagesOf(parsed.spec, parsed.text, heading),
      start,
      stage: { ...stage, pictures },
      checkpoint: spec.checkpoint,
    };
  }
  const text = version1 === undefined ? parseText(source, spec) : { value: version1.text };
  if ("problem" in text) return text;
  return {
    spec: withPictureFacts(spec, written, source.start),
    pinned: version1?.pinned ?? { rules: rulesIn(written) },
    messages: messagesOf(spec, text.value, heading),
    start: source.start,
  };
}

function validateLab(spec: LabSpec, { start }: LabSource, hasCode: boolean): readonly LabFieldError[] {
  return [
    ...refuseStageFields(spec),
    ...validateLabSpec(spec, { files: Object.keys(start), hasCode }),
    ...validateLevelPlaces(spec, start),
  ];
}

function withPictureFacts(spec: LabSpec, written: LabSpec, start: LabSource["start"]): LabSpec {
  const { picture } = spec;
  return typeof picture === "object"
    ? { ...spec, picture: withFactsOfOlderOptions(picture, written.picture, start) }
    : spec;
}

function isStageSpec({ project, continues }: LabSpec): boolean {
  return (project ?? continues) !== undefined;
}

/** Leaves out the fields that only affect the page, so that they stay out of the lab's hash. */
function rulesIn(spec: LabSpec): object {
  const {
    views: _views,
    replayPictures: _replayPictures,
    foundInCluster: _foundInCluster,
    picture: _picture,
    replies: _replies,
    level: _level,
    ...rules
  } = spec;
  return rules;
}

function parseText({ text }: LabSource, spec: LabSpec): Parsed<{ readonly value: LabText }> {
  if (text === undefined)
    return { problem: { file: TEXT_FILE, line: 1, column: 1, message: labFormatText.fileMissing() } };
  const parsed = parseFile<LabText>({ file: TEXT_FILE, text }, TEXT_SCHEMA, (value) => validateLabText(spec, value));
  if ("problem" in parsed || parsed.value.steps === undefined) return parsed;
  return { value: { ...parsed.value, steps: orderSteps(parsed.value.steps, text) } };
}

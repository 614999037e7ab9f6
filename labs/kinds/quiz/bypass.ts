// A symptom often goes away if the faulty probe is deleted, or if another program runs. That repairs nothing.
import { parseYaml } from "@workbook/engine";
import { shortImage } from "../../checks/equivalent.ts";
import { answerOfSample, faultyFileOf, type QuestionRun } from "../../format/question-run.ts";

/** Their values and their place may change. */
const SAFEGUARDS = ["startupProbe", "readinessProbe", "livenessProbe", "preStop", "limits", "securityContext"];

/** The first kind of object, program or safeguard of the faulty manifest that every right sample has, and the answer lacks. */
export function findBypassed(run: QuestionRun, answer: string): string | undefined {
  const file = faultyFileOf(run);
  if (file === undefined || !file.path.endsWith(".yaml")) return undefined;
  const samples = (run.task?.right ?? []).map((sample) => essentialsOf(answerOfSample(run, sample)));
  const kept = essentialsOf(answer).map(meaningOf);
  return essentialsOf(file.text).find(
    (part) => !kept.includes(meaningOf(part)) && samples.every((parts) => parts.includes(part)),
  );
}

/** A command that only keeps its container running. */
const IDLE_COMMAND = /^(\S+) (?:sh -c (?:exec )?)?(?:sleep (?:\d{4,}s?|\d+[hd]|inf|infinity)|tail -[fF] [\w./-]+)$/;

function meaningOf(part: string): string {
  return part.replaceAll(/ (?:\/usr)?\/bin\//g, " ").replace(IDLE_COMMAND, "$1 (idle)");
}

function essentialsOf(manifest: string): readonly string[] {
  const parsed = parseYaml(manifest);
  return (parsed.kind === "documents" ? parsed.documents : []).flatMap(({ value }) => {
    const { kind } = fieldsOf(value);
    return typeof kind === "string" ? [kind, ...essentialsBelow(value)] : [];
  });
}

function essentialsBelow(value: unknown): readonly string[] {
  const fields = fieldsOf(value);
  const { image, command = [], args = [] } = fields;
  return [
    ...(typeof image === "string" ? [[shortImage(image), command, args].flat().map(String).join(" ")] : []),
    ...SAFEGUARDS.filter((name) => Object.keys(fieldsOf(fields[name])).length > 0),
    ...Object.values(fields).flatMap(essentialsBelow),
  ];
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === "object" ? { ...value } : {};
}

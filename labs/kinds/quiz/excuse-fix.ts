// On the page, a repaired file that fails only on its spelling or syntax is a slip, and costs nothing.
import { findYamlSlip, type YamlSlip } from "@workbook/engine";
import { answerOfSample, faultyFileOf, type QuestionRun } from "../../format/question-run.ts";
import { isRightButForTypo } from "./typos.ts";

export function isSlipInFix(run: QuestionRun, text: string): boolean {
  const file = faultyFileOf(run);
  const { right = [], wrong = [] } = run.task ?? {};
  if (file === undefined || wrong.some((sample) => answerOfSample(run, sample) === text)) return false;
  if (isJson(file.text) && !isJson(text)) return true;
  if (/\.ya?ml$/.test(file.path) && isOwnSlip(findYamlSlip(text), file.text)) return true;
  const lacksSemicolon = right.some(
    (sample) => answerOfSample(run, sample).replaceAll(";", "") === text.replaceAll(";", ""),
  );
  return lacksSemicolon || isRightButForTypo(run, text);
}

/** A field in another object, or a value of the wrong type, is a wrong idea. So is the kind of slip that the question asks about. */
function isOwnSlip(slip: YamlSlip | undefined, faulty: string): boolean {
  if (slip === undefined || slip.kind === "level" || slip.kind === "integer") return false;
  const asked = findYamlSlip(faulty)?.kind;
  return slip.kind !== (asked === "level" ? "indentation" : asked);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

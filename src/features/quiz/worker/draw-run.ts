import type { JudgedRun, PlayedQuestion, QuestionRun } from "@workbook/labs";
import { drawRecording } from "../../../pictures/drawings/read.ts";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import type { RecordedRun } from "../../../runtime/protocol/quiz-run.ts";

/** Throws if a picture has nothing to show. */
export function drawQuestion(
  { picture, givenPicture }: QuestionRun,
  { situation, evidence }: PlayedQuestion,
): RecordedRun {
  const before =
    givenPicture && (drawRecording(situation.execution, givenPicture, "live") ?? refuse(givenPicture.view));
  const after = picture && (drawRecording(evidence.execution, picture) ?? refuse(picture.view));
  return {
    situation: { transcript: situation.transcript, drawing: before },
    evidence: { transcript: evidence.transcript, drawing: after },
  };
}

function refuse(view: string): never {
  throw new RangeError(`the picture "${view}" shows nothing of this run`);
}

export function drawAnswer({ picture }: QuestionRun, { verdict, execution }: JudgedRun): LabDrawing | undefined {
  if (picture === undefined || execution.frames.length === 0) return undefined;
  try {
    return drawRecording(execution, picture, verdict.kind === "right" ? "passed" : "failed");
  } catch {
    // An answer may lack what the picture is about. Its output still shows what happened.
    return undefined;
  }
}

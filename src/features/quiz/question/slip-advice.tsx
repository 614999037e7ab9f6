import type { ReactNode } from "react";
import { FREE_CLUSTER } from "../../../runtime/protocol/free-cluster.ts";
import { quizText } from "../text/quiz.ts";
import { useSlip } from "../../../workbench/editor/use-slip.ts";
import type { GivenFile } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import { useBenchCard } from "../../../ui/loading/use-card.ts";

/** Explains a slip in the syntax, such as a lost space. */
export function SlipAdvice({ file, text }: { readonly file: GivenFile; readonly text: string }): ReactNode {
  const slip = useSlip(file.path, text, useBenchCard(FREE_CLUSTER).words.phrases);
  if (isJson(file.text) && !isJson(text)) return <p className="quiz-notice">{quizText.notJson()}</p>;
  return slip === undefined ? null : (
    <p className="quiz-notice">
      <Inline text={slip.text} />
    </p>
  );
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

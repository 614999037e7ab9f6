import { fill, type JudgedRun, literalFacts } from "@workbook/labs";
import type { ReactNode } from "react";
import { FREE_CLUSTER } from "../../../runtime/protocol/free-cluster.ts";
import { quizText } from "../text/quiz.ts";
import { Inline } from "../../../ui/prose.tsx";
import { useBenchCard } from "../../../ui/loading/use-card.ts";

/** What is still not so after a wrong answer. */
export function ShortfallNotice({ shortfall }: { readonly shortfall: NonNullable<JudgedRun["shortfall"]> }): ReactNode {
  const { phrases } = useBenchCard(FREE_CLUSTER).words;
  const text = quizText.stillFound({ found: fill("{found}", literalFacts({ found: shortfall.found }), phrases) });
  return (
    <p className="quiz-notice">
      <Inline text={text} />
    </p>
  );
}

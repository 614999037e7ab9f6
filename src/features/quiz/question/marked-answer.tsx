import type { ReactNode } from "react";
import { quizText } from "../text/quiz.ts";
import { Inline } from "../../../ui/prose.tsx";
import { type Answered, type MarkedRow, markedRows } from "../run/marked-rows.ts";

/** Takes the place of the answer's form. An option that is neither right nor chosen is explained on request. */
export function MarkedAnswer(answered: Answered): ReactNode {
  return (
    <ul className="quiz-marked">
      {markedRows(answered).map((row) => (
        <li key={row.id} data-option={row.id} data-mark={row.mark}>
          {row.mark === "other" ? (
            <details>
              <summary>
                <Head {...row} tag={quizText.whyNot()} />
              </summary>
              <Why {...row} />
            </details>
          ) : (
            <>
              <div>
                <Head {...row} />
              </div>
              <Why {...row} />
            </>
          )}
        </li>
      ))}
    </ul>
  );
}

function Head({ mark, text, isTyped = false, tag }: MarkedRow): ReactNode {
  const isRight = mark === "right" || mark === "missed";
  return (
    <>
      <b role="img" aria-label={quizText[isRight ? "mark.right" : "mark.wrong"]()}>
        {isRight ? "✓" : "✗"}
      </b>
      <span>{isTyped ? text : <Inline text={text} />}</span>
      {tag === undefined ? null : <small>{tag}</small>}
    </>
  );
}

function Why({ why }: MarkedRow): ReactNode {
  return why === undefined ? null : (
    <p className="quiz-why">
      <Inline text={why} />
    </p>
  );
}

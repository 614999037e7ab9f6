import { useHistory } from "@docusaurus/router";
import { type ReactNode, useState } from "react";
import { reviewText } from "../text/review.ts";
import { listIn } from "../../../ui/answers/answer.ts";
import { ManyOptions } from "../../../ui/answers/option-list.tsx";
import { book, currentPageOf } from "../../../ui/contents/contents.ts";
import { course } from "../../../ui/contents/course.ts";
import { shortTitle } from "../../../ui/contents/short-title.ts";

/** Chooses the chapters to cram. They go into the address, so that a teacher can link to them. */
export function CramChoice({ initial }: { readonly initial: readonly string[] }): ReactNode {
  const history = useHistory();
  const [chosen, setChosen] = useState(initial);
  const count = chosen.flatMap((id) => course.questions[id] ?? []).length;
  return (
    <details className="lab-frame quiz review-cram">
      <summary>{reviewText.cram()}</summary>
      <p>{reviewText.cramWhy()}</p>
      <div className="review-parts">
        {book.parts.map(({ title, chapters }) => (
          <fieldset key={title}>
            <legend>{title}</legend>
            <ManyOptions
              name="chapters"
              options={chapters.map(({ id }) => id).filter((id) => id in course.questions)}
              value={chosen}
              isLocked={false}
              labelOf={(id) => shortTitle(currentPageOf(id)?.title ?? id)}
              onAnswer={(answer) => setChosen(listIn(answer))}
            />
          </fieldset>
        ))}
      </div>
      <div className="quiz-bar" data-verdict="plain">
        <p role="status">{reviewText.chosen({ count })}</p>
        <p className="quiz-buttons">
          <button
            type="button"
            className="button-main"
            disabled={count === 0}
            onClick={() => history.push({ search: `?chapters=${chosen.join(",")}` })}
          >
            {reviewText.startCramming()}
          </button>
        </p>
      </div>
    </details>
  );
}

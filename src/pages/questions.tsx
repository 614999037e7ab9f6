import { useHistory, useLocation } from "@docusaurus/router";
import Layout from "@theme/Layout";
import { type ReactNode, useState } from "react";
import { interviewGroups } from "../features/quiz/interview/interview-data.ts";
import { PracticeLinks } from "../features/quiz/interview/practice-links.tsx";
import { QuestionCard } from "../features/quiz/interview/question-card.tsx";
import { useIsHydrated } from "../ui/loading/use-is-hydrated.ts";
import { questionsText } from "../features/quiz/text/questions.ts";
import { UnsavedNotice } from "../features/quiz/unsaved-notice.tsx";
import "../features/quiz/interview/questions.css";

/** The source notes as interview questions. The address holds the filter, so that Back and links keep it. */
export default function QuestionsPage(): ReactNode {
  const history = useHistory();
  const { search, hash } = useLocation();
  const isHydrated = useIsHydrated();
  const [areAllOpen, setAllOpen] = useState(false);
  const isNarrowed = isHydrated && new URLSearchParams(search).has("common");
  const groups = interviewGroups.map((group) => ({
    ...group,
    questions: group.questions.filter(({ isCommon = false }) => isCommon || !isNarrowed),
  }));
  return (
    <Layout title={questionsText.title()} description={questionsText.lead()}>
      <main className="plain-page questions-page">
        <h1>{questionsText.title()}</h1>
        <p>{questionsText.lead()}</p>
        <form className="claim-filter">
          <PracticeLinks selection={isNarrowed ? "common" : "all"} />
          <label>
            <input
              type="checkbox"
              checked={isNarrowed}
              onChange={() => history.replace({ search: isNarrowed ? "" : "?common" })}
            />
            {questionsText.onlyCommon()}
          </label>
          <label>
            <input type="checkbox" checked={areAllOpen} onChange={() => setAllOpen(!areAllOpen)} />
            {questionsText.showAll()}
          </label>
          <button type="button" className="button-quiet" onClick={() => print()}>
            {questionsText.print()}
          </button>
          <output>{questionsText.count({ count: groups.flatMap(({ questions }) => questions).length })}</output>
        </form>
        {groups.map(({ id, title, questions }) => (
          <section key={id}>
            <h2 id={id}>{title}</h2>
            {questions.map((question) => (
              <QuestionCard
                key={question.id}
                question={question}
                startsOpen={areAllOpen || (isHydrated && hash === `#${question.id}`)}
              />
            ))}
          </section>
        ))}
        <UnsavedNotice />
      </main>
    </Layout>
  );
}

import { useHistory, useLocation } from "@docusaurus/router";
import useBaseUrl from "@docusaurus/useBaseUrl";
import { type ReactNode, useState } from "react";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { questionsText } from "../text/questions.ts";
import { UnsavedNotice } from "../unsaved-notice.tsx";
import { interviewGroups } from "./interview-data.ts";
import { isSubjectQuestion, type LinkedQuestion, type QuestionGroup, type Selection } from "./interview-question.ts";
import { KeepButtons } from "./keep-buttons.tsx";
import { answeredOf } from "./markdown.ts";
import { PracticeLinks } from "./practice-links.tsx";
import { QuestionCard } from "./question-card.tsx";
import "./questions.css";

const FILTERS = ["subjects", "common"] as const;

/** All interview questions. The address holds the filter, so that Back and links keep it. */
export function QuestionList(): ReactNode {
  const history = useHistory();
  const { search, hash } = useLocation();
  const isHydrated = useIsHydrated();
  const root = (isHydrated ? location.origin : "") + useBaseUrl("/").slice(0, -1);
  const [areAllOpen, setAllOpen] = useState(false);
  const selection = FILTERS.find((filter) => isHydrated && new URLSearchParams(search).has(filter)) ?? "all";
  const groups = groupsOf(selection);
  const listed = groups.flatMap(({ questions }) => questions);
  const all = groupsOf("all").flatMap(({ questions }) => questions);
  return (
    <>
      <h1>{questionsText.title()}</h1>
      <p>
        {questionsText.lead()} {selection === "subjects" ? null : questionsText.order()}
      </p>
      <form className="claim-filter">
        <PracticeLinks selection={selection} />
        {FILTERS.map((filter) => (
          <label key={filter}>
            <input
              type="checkbox"
              checked={selection === filter}
              disabled={!isHydrated}
              onChange={() => history.replace({ search: selection === filter ? "" : `?${filter}` })}
            />
            {questionsText[`only.${filter}`]()}
          </label>
        ))}
        <label>
          <input type="checkbox" checked={areAllOpen} disabled={!isHydrated} onChange={() => setAllOpen(!areAllOpen)} />
          {questionsText.showAll()}
        </label>
        <KeepButtons answers={listed.map((question) => answeredOf(question, root))} />
        <output>{questionsText.count({ count: listed.length, all: all.length })}</output>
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
    </>
  );
}

function groupsOf(selection: Selection): readonly QuestionGroup[] {
  const isSelected = (question: LinkedQuestion): boolean =>
    ({ all: true, subjects: isSubjectQuestion(question), common: question.isCommon === true })[selection];
  return interviewGroups
    .map((group) => ({ ...group, questions: group.questions.filter(isSelected) }))
    .filter(({ questions }) => questions.length > 0);
}

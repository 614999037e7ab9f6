import Link from "@docusaurus/Link";
import { Fragment, type ReactNode } from "react";
import curricula from "../../../../docs/exam.json";
import { separator } from "../../../text/join.ts";
import type { ListedLab } from "../../../ui/contents/book.ts";
import { pages } from "../../../ui/contents/contents.ts";
import { course, pathOfLab } from "../../../ui/contents/course.ts";
import { examText } from "../text/exam.ts";
import { shortTitle } from "../../../ui/contents/short-title.ts";

interface Competency {
  readonly title: string;
  readonly labs: readonly string[];
  /** What the book leaves out. */
  readonly gap?: string;
  /** Neither a lab nor an exam task exercises it. */
  readonly isLeftOut?: boolean;
}

type Coverage = "covered" | "partly" | "missing";

/** The competencies of the exams, each with its chapters and labs. */
export function CompetencyMap(): ReactNode {
  return (
    <>
      <section>
        <h2 id="map">{examText.map()}</h2>
        <p>{examText.mapLead()}</p>
        <p>
          <a href="https://github.com/cncf/curriculum">{examText.curriculum()}</a>
        </p>
      </section>
      {curricula.exams.map(({ id, title, domains }) => (
        <section key={id}>
          <h2>{id + separator("colon") + title}</h2>
          <p>{summaryOf(domains.flatMap(({ competencies }): readonly Competency[] => competencies))}</p>
          {domains.map((domain) => (
            <Fragment key={domain.title}>
              <h3>{domain.title}</h3>
              <ul className="competencies">
                {domain.competencies.map((competency) => (
                  <Entry key={competency.title} competency={competency} />
                ))}
              </ul>
            </Fragment>
          ))}
        </section>
      ))}
    </>
  );
}

function coverageOf({ isLeftOut, gap }: Competency): Coverage {
  if (isLeftOut === true) return "missing";
  return gap === undefined ? "covered" : "partly";
}

function summaryOf(competencies: readonly Competency[]): string {
  const count = (coverage: Coverage): number =>
    competencies.filter((competency) => coverageOf(competency) === coverage).length;
  return examText.counts({ covered: count("covered"), partly: count("partly"), missing: count("missing") });
}

function Entry({ competency }: { readonly competency: Competency }): ReactNode {
  const coverage = coverageOf(competency);
  const labsOf = (chapter: string): readonly ListedLab[] =>
    course.labs.filter(({ id, page }) => page === chapter && competency.labs.includes(id));
  return (
    <li>
      <strong>{competency.title}</strong> <span className={`coverage-${coverage}`}>{examText[coverage]()}</span>
      {competency.gap === undefined ? null : <p>{competency.gap}</p>}
      {pages
        .filter(({ id }) => labsOf(id).length > 0)
        .map(({ id, path, title }) => (
          <p key={id}>
            <Link to={path}>{shortTitle(title)}</Link>
            {separator("colon")}
            {labsOf(id).map((lab, position) => (
              <Fragment key={lab.id}>
                {position === 0 ? "" : " · "}
                <Link to={pathOfLab(lab, { id, path, title })}>{lab.title}</Link>
              </Fragment>
            ))}
          </p>
        ))}
    </li>
  );
}

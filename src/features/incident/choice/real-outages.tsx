import Link from "@docusaurus/Link";
import useBrokenLinks from "@docusaurus/useBrokenLinks";
import type { ReactNode } from "react";
import { resultOf } from "../../../runtime/storage/lab-versions.ts";
import { bookText } from "../../../text/book.ts";
import { incidentsText } from "../text/incidents.ts";
import { book } from "../../../ui/contents/contents.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { DoneLabel } from "../../../ui/done-mark.tsx";

/** Leads to the outages that are modeled on public postmortems, and says how far the reader is with each. */
export function RealOutages(): ReactNode {
  const { progress } = useProgress();
  useBrokenLinks().collectAnchor("real-outages");
  return (
    <section>
      <h2 id="real-outages">{bookText.outages()}</h2>
      <p>{incidentsText.outagesLead()}</p>
      <ul className="attempts">
        {book.outages.map(({ id, title, path, credit, labs }) => {
          const [isStopped, isPrevented] = labs.map((lab) => resultOf(progress, lab)?.passed === true);
          return (
            <li key={id}>
              <Link to={path}>{title}</Link>{" "}
              <span className="practice-note">
                {credit}
                {isStopped === true ? <Achieved text={incidentsText.outageStopped()} /> : null}
                {isPrevented === true ? <Achieved text={incidentsText.outagePrevented()} /> : null}
              </span>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

function Achieved({ text }: { readonly text: string }): ReactNode {
  return (
    <>
      {" · "}
      <DoneLabel>{text}</DoneLabel>
    </>
  );
}

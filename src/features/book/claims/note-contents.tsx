import Link from "@docusaurus/Link";
import useDocusaurusContext from "@docusaurus/useDocusaurusContext";
import headings from "@generated/workbook/default/note-headings.json";
import type { ReactNode } from "react";
import type { NoteCount, NoteHeading } from "../../../ui/contents/claim.ts";
import { claimsText } from "../text/claims.ts";
import "./note-contents.css";

const TARGETS = ["section", "lab", "question"] as const;

/** The headings of one note, each with its section, its exercise and its question. */
export function NoteContents({ note: { id, title } }: { readonly note: NoteCount }): ReactNode {
  return (
    <section id={`note-${id}`} className="note-contents" data-pagefind-ignore="">
      <header>
        <h2>{claimsText.noteTitle({ id, title })}</h2>
        <Link to={`/claims/${id}/`}>{claimsText.corrections()}</Link>
      </header>
      <table>
        <thead>
          <tr>
            <th scope="col">{claimsText.heading()}</th>
            {TARGETS.map((target) => (
              <th key={target} scope="col">
                {claimsText[`target.${target}`]()}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {(headings as readonly NoteHeading[])
            .filter(({ claim }) => claim.startsWith(id))
            .map((heading) => (
              <HeadingRow key={heading.claim} heading={heading} />
            ))}
        </tbody>
      </table>
    </section>
  );
}

function HeadingRow({ heading }: { readonly heading: NoteHeading }): ReactNode {
  const isChinese = useDocusaurusContext().i18n.currentLocale === "zh-Hans";
  const english = <span lang="en">{heading.english}</span>;
  const chinese = <span lang="zh-Hans">{heading.chinese}</span>;
  return (
    <tr data-nested={heading.isNested}>
      <th scope="row">
        {isChinese ? chinese : english} <small>{isChinese ? english : chinese}</small>
      </th>
      {TARGETS.map((target) => (
        <td key={target} data-label={claimsText[`target.${target}`]()}>
          <Link to={heading[target].url}>{heading[target].name}</Link>
        </td>
      ))}
    </tr>
  );
}

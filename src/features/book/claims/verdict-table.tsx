import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { type NoteCount, verdicts } from "../../../ui/contents/claim.ts";
import { claimsText } from "../text/claims.ts";

/** Summarizes the fact-check of the source notes, with the number of claims for each verdict. */
export function VerdictTable({ counts }: { readonly counts: readonly NoteCount[] }): ReactNode {
  const total = sumOf(counts, (note) => note.total);
  const wrongOrOutdated = sumOf(counts, (note) => note.counts.wrong + note.counts.outdated);
  return (
    <details>
      <summary>{claimsText.checked({ total, doubtful: wrongOrOutdated })}</summary>
      <div className="wide-table" tabIndex={0} role="region" aria-label={claimsText.corrections()}>
        <table>
          <thead>
            <tr>
              <th scope="col">{claimsText.note()}</th>
              {verdicts.map((verdict) => (
                <th key={verdict} scope="col">
                  {claimsText[`verdict.${verdict}`]()}
                </th>
              ))}
              <th scope="col">{claimsText.total()}</th>
            </tr>
          </thead>
          <tbody>
            {counts.map((note) => (
              <tr key={note.id}>
                <th scope="row">
                  <Link to={`/claims/${note.id}/`}>{claimsText.noteTitle({ id: note.id, title: note.title })}</Link> ·{" "}
                  <span lang="zh-Hans">{note.chinese}</span>
                </th>
                {verdicts.map((verdict) => (
                  <td key={verdict}>{note.counts[verdict]}</td>
                ))}
                <td>{note.total}</td>
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">{claimsText.all()}</th>
              {verdicts.map((verdict) => (
                <td key={verdict}>{sumOf(counts, (note) => note.counts[verdict])}</td>
              ))}
              <td>{total}</td>
            </tr>
          </tfoot>
        </table>
      </div>
    </details>
  );
}

function sumOf(notes: readonly NoteCount[], count: (note: NoteCount) => number): number {
  return notes.reduce((sum, note) => sum + count(note), 0);
}

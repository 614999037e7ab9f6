import generated from "@generated/workbook/default/notes.json";
import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { NoteContents } from "../features/book/claims/note-contents.tsx";
import { VerdictTable } from "../features/book/claims/verdict-table.tsx";
import { claimsText } from "../features/book/text/claims.ts";
import type { NoteCount } from "../ui/contents/claim.ts";

const notes = generated as readonly NoteCount[];

/** The table of contents of the five source notes. */
export default function ClaimsPage(): ReactNode {
  return (
    <Layout title={claimsText.title()} description={claimsText.lead()}>
      <main className="plain-page notes-page">
        <h1>{claimsText.title()}</h1>
        <p>{claimsText.lead()}</p>
        <nav className="entrances" aria-label={claimsText.back()}>
          {notes.map(({ id, title }) => (
            <a key={id} href={`#note-${id}`}>
              <b>{id}</b> {title}
            </a>
          ))}
        </nav>
        {notes.map((note) => (
          <NoteContents key={note.id} note={note} />
        ))}
        <VerdictTable counts={notes} />
      </main>
    </Layout>
  );
}

import Link from "@docusaurus/Link";
import Layout from "@theme/Layout";
import { Fragment, type ReactNode } from "react";
import { ClaimEntry } from "./claim-entry.tsx";
import { type Claim, type Note, verdicts } from "../../../ui/contents/claim.ts";
import { claimsText } from "../text/claims.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { useFilter } from "../../../ui/use-filter.ts";

/** All claims of one note; src/tools/site/site-plugin.ts adds a route for each. */
export default function NotePage({ note }: { readonly note: Note }): ReactNode {
  const isLive = useIsHydrated();
  const [choice, setChoice] = useFilter("verdict");
  const [text, setText] = useFilter("text");
  const matches = note.claims.filter((claim) => matchesFilter(claim, choice, text));
  const title = claimsText.noteTitle({ id: note.id, title: note.title });
  return (
    <Layout title={title} description={claimsText.description()}>
      <main className="plain-page">
        <p>
          <Link to="/claims/">← {claimsText.back()}</Link>
        </p>
        <h1>
          {title} · <span lang="zh-Hans">{note.chinese}</span>
        </h1>
        <form className="claim-filter" role="search" onSubmit={(event) => event.preventDefault()}>
          <label>
            {claimsText.filter()}{" "}
            <input
              type="search"
              value={text}
              onChange={(event) => setText(event.target.value)}
              autoComplete="off"
              disabled={!isLive}
            />
          </label>
          <label>
            {claimsText.show()}{" "}
            <select value={choice} onChange={(event) => setChoice(event.target.value)} disabled={!isLive}>
              <option value="">{claimsText.everything()}</option>
              {verdicts.map((verdict) => (
                <option key={verdict} value={verdict}>
                  {claimsText[`verdict.${verdict}`]()}
                </option>
              ))}
            </select>
          </label>
          <output>{claimsText.found({ count: matches.length, of: note.claims.length })}</output>
        </form>
        {matches.map((claim, index) => (
          <Fragment key={claim.id}>
            {claim.topic === matches[index - 1]?.topic ? null : <h2 className="claim-topic">{claim.topic}</h2>}
            <ClaimEntry claim={claim} />
          </Fragment>
        ))}
      </main>
    </Layout>
  );
}

function matchesFilter(claim: Claim, choice: string, text: string): boolean {
  if (choice !== "" && claim.verdict !== choice) return false;
  const haystack = `${claim.id} ${claim.claim} ${claim.chinese ?? ""} ${claim.correction}`.toLowerCase();
  return text
    .toLowerCase()
    .split(/\s+/)
    .every((word) => haystack.includes(word));
}

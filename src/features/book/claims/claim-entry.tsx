import Link from "@docusaurus/Link";
import useBrokenLinks from "@docusaurus/useBrokenLinks";
import type { ReactNode } from "react";
import { ChapterLink } from "./chapter-link.tsx";
import type { Claim } from "../../../ui/contents/claim.ts";
import { claimsText } from "../text/claims.ts";

/** One claim: what the note says, the verdict, what is true, and where the reader can see it. */
export function ClaimEntry({ claim }: { readonly claim: Claim }): ReactNode {
  const { id, verdict, qualifier, chinese, isReconstruction } = claim;
  useBrokenLinks().collectAnchor(id);
  return (
    <article id={id} className="claim" aria-labelledby={`${id}-says`}>
      <p className="claim-head">
        <a href={`#${id}`} className="claim-id">
          {id}
        </a>{" "}
        <strong className={`verdict verdict-${verdict}`}>{claimsText[`verdict.${verdict}`]()}</strong>
        {qualifier === undefined ? null : ` ${qualifier}`}
        {isReconstruction ? <span className="claim-label">{claimsText.reconstruction()}</span> : null}
      </p>
      <h3 id={`${id}-says`} className="claim-says">
        {claim.claim} {chinese === undefined ? null : <span lang="zh-Hans">{chinese}</span>}
      </h3>
      <dl>
        <dt>{claimsText.true()}</dt>
        <dd>{claim.correction}</dd>
        <dt>{claimsText.where()}</dt>
        <dd>
          <Coverage claim={claim} />
        </dd>
        <dt>{claimsText.sources()}</dt>
        <dd>
          <Sources claim={claim} />
        </dd>
      </dl>
    </article>
  );
}

function Coverage({ claim }: { readonly claim: Claim }): ReactNode {
  return (
    <ul className="inline-list">
      {claim.places.map((place) => (
        <li key={place.name}>
          <ChapterLink place={place} />
        </li>
      ))}
      {claim.labs.map(({ name, url }) => (
        <li key={url}>
          <Link to={url}>{claimsText.lab({ name })}</Link>
        </li>
      ))}
      {claim.questions === 0 ? null : <li>{claimsText.questions({ count: claim.questions })}</li>}
    </ul>
  );
}

function Sources({ claim }: { readonly claim: Claim }): ReactNode {
  return (
    <ul className="inline-list">
      {claim.sources.map(({ name, url }) => (
        <li key={url}>
          <a href={url}>{name}</a>
        </li>
      ))}
    </ul>
  );
}

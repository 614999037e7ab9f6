import Link from "@docusaurus/Link";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { anchorOf } from "../../../runtime/protocol/card.ts";
import { unpackMoment } from "../../../runtime/protocol/moment.ts";
import type { SavedMoment } from "../../../runtime/storage/moment-store.ts";
import { type LabProgress, versionsOf } from "../../../runtime/storage/progress.ts";
import { download } from "../../../ui/download.ts";
import { useIsEmbedded } from "../../../ui/use-is-embedded.ts";
import { useOpenLab } from "../../../ui/use-open-lab.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { earlierText } from "../text/earlier.ts";
import { retiredTitlesText } from "../text/retired-titles.ts";
import { archiveOfCopies, copiesOf, copyOfMoment, type WorkCopy } from "./copies.ts";
import { CopyView } from "./copy-view.tsx";
import { REPLACEMENTS } from "./replacements.ts";
import "./earlier.css";

interface Props {
  readonly ids: readonly string[];
  /** The lab that the address names. */
  readonly named: string | undefined;
  readonly clusters: readonly SavedMoment[];
}

export function EarlierLabs({ ids, named, clusters }: Props): ReactNode {
  const { labs } = useProgress().progress;
  const clusterOf = (id: string): SavedMoment | undefined => clusters.find(({ moment }) => moment.lab === id);
  const copies = new Map(ids.map((id) => [id, copiesOf(labs[id], clusterOf(id))]));
  const save = (): void => download("earlier-work.zip", archiveOfCopies(copies), "application/zip");
  return (
    <section id="earlier-work" className="earlier-work">
      <h2>{earlierText.title()}</h2>
      <p>{earlierText.lead()}</p>
      {ids.map((id) => (
        <EarlierLab key={id} id={id} lab={labs[id]} copies={copies.get(id) ?? []} isNamed={id === named} />
      ))}
      {[...copies.values()].some(({ length }) => length > 0) ? (
        <button type="button" className="button-quiet" onClick={save}>
          {earlierText.download()}
        </button>
      ) : null}
    </section>
  );
}

interface LabProps {
  readonly id: string;
  readonly lab: LabProgress | undefined;
  readonly copies: readonly WorkCopy[];
  readonly isNamed: boolean;
}

function EarlierLab({ id, lab, copies, isNamed }: LabProps): ReactNode {
  const element = useRef<HTMLDetailsElement>(null);
  const isEmbedded = useIsEmbedded();
  const { link } = useOpenLab(id);
  useEffect(() => {
    if (isNamed) element.current?.scrollIntoView();
  }, [isNamed]);
  const { title, path } = REPLACEMENTS[id] ?? {};
  return (
    <details ref={element} id={anchorOf(id)} open={isNamed}>
      <summary>
        {retiredTitlesText[id as keyof typeof retiredTitlesText]()} <small>{describeScore(lab)}</small>
      </summary>
      <p>
        {earlierText.replacement()}{" "}
        <Link to={path ?? "/"} target={isEmbedded ? "_blank" : "_self"}>
          {title}
        </Link>
      </p>
      {link === undefined ? null : <LinkedCopy key={link} id={id} link={link} />}
      {copies.map((copy) => (
        <CopyView key={`${copy.kind} ${copy.version}`} id={id} copy={copy} />
      ))}
    </details>
  );
}

/** The best score on any version. */
function describeScore(lab: LabProgress | undefined): string {
  const [best] = versionsOf(lab).toSorted((a, b) => Number(b.passed) - Number(a.passed) || b.points - a.points);
  if (best === undefined || best.maxPoints === 0) return "";
  const score = { points: best.points, count: best.maxPoints };
  return best.passed ? earlierText.solved(score) : earlierText.started(score);
}

/** The work in a share link, which is only shown. */
function LinkedCopy({ id, link }: Readonly<Record<"id" | "link", string>>): ReactNode {
  const [copy, setCopy] = useState<WorkCopy | "unreadable">();
  useEffect(() => {
    void unpackMoment(link).then((moment) => setCopy(moment?.lab === id ? copyOfMoment(moment, "link") : "unreadable"));
  }, [id, link]);
  if (copy === "unreadable") return <p role="alert">{earlierText.linkUnreadable()}</p>;
  return copy === undefined ? null : <CopyView id={id} copy={copy} />;
}

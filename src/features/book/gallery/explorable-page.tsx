import Link from "@docusaurus/Link";
import { useLocation } from "@docusaurus/router";
import entries from "@generated/workbook/default/gallery.json";
import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import type { ExplorableEntry } from "../../../runtime/protocol/explorable.ts";
import { ExplorableFigure } from "../../../pictures/explorable/explorable.tsx";
import { exploreText } from "../../../pictures/text/explore.ts";
import { Island } from "../../../ui/loading/island.tsx";
import { CopyLink } from "./copy-link.tsx";
import { useExplorableCard } from "./use-explorable-card.ts";
import { Gallery } from "./gallery.tsx";
import "./explorable-page.css";

/** `/explore/ID/`: one explorable on a page of its own. */
export default function ExplorablePage(): ReactNode {
  const requestedId = useLocation().pathname.split("/").findLast(Boolean)?.toLowerCase();
  const entry = (entries as readonly ExplorableEntry[]).find((candidate) => candidate.id === requestedId);
  if (entry === undefined) return null;
  const { id, title, caption, chapter } = entry;
  return (
    <Layout title={title} description={caption.replaceAll("`", "")}>
      <main className="plain-page explore-page">
        <h1>{title}</h1>
        <figure key={id} data-explorable={id} data-pagefind-ignore="">
          <Island name={`alone-${id}`} hydrates="now" waiting={null}>
            <StandaloneFigure id={id} />
          </Island>
        </figure>
        <p className="explore-links">
          <Link to={chapter.path}>{exploreText.readChapter({ title: chapter.title })}</Link>
          <CopyLink />
        </p>
        <section data-pagefind-ignore="">
          <h2>{exploreText.more()}</h2>
          <Gallery after={id} count={3} Heading="h3" />
        </section>
      </main>
    </Layout>
  );
}

function StandaloneFigure({ id }: { readonly id: string }): ReactNode {
  return <ExplorableFigure card={useExplorableCard(id)} isAlone />;
}
